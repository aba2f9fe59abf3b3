package dev.siaga.operator;

import java.util.regex.Pattern;

/** The client puts a name into a URL as it is. With {@code ?} or {@code ..} in it, it finds another object. */
public final class ObjectNames {
    private static final Pattern DNS_SUBDOMAIN = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

    private ObjectNames() {}

    /** Whether a Secret or a workload can have this name. */
    public static boolean valid(String name) {
        return DNS_SUBDOMAIN.matcher(name).matches();
    }
}
