package dev.siaga.operator;

import java.util.regex.Pattern;

/** The name of one operator Deployment of a city. Each has its own leader, its own session at the quorum, and its own estates. */
public record Shard(String name) {
    /** As a label of a Namespace it names the wanted shard. As an annotation of a FailoverPolicy it names the current one. */
    public static final String KEY = "siaga.dev/shard";

    /** It runs every namespace without the label. */
    public static final Shard DEFAULT = new Shard("default");

    private static final Pattern VALID = Pattern.compile("[a-z0-9]([-a-z0-9]{0,30}[a-z0-9])?");

    /** Throws if the name can't be part of an object's name. */
    public static Shard configured(String name) {
        var shard = new Shard(name);
        if (!shard.isValid()) {
            throw new IllegalArgumentException(
                    "siaga.shard is '%s': use at most 32 small letters, digits and hyphens".formatted(name));
        }
        return shard;
    }

    public boolean isValid() {
        return VALID.matcher(name).matches();
    }

    public boolean isDefault() {
        return equals(DEFAULT);
    }

    /** The name of this shard's copy of an object. The default shard keeps the names of releases without shards. */
    public String objectName(String base) {
        return isDefault() ? base : base + "-" + name;
    }

    /** The Lease that names the leading replica. It exists once the shard has run. */
    public String leaderLease() {
        return objectName(Lead.LEASE);
    }

    @Override
    public String toString() {
        return name;
    }
}
