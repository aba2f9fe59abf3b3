package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a Secret is for, as its owner says with the label {@code siaga.dev/for}: only that reads it. One that serves several says so with a dot between them. Other
 * words than these keep it from Siaga altogether.
 */
public enum Purpose {
    PATRONI,
    POOLER,
    PROMETHEUS,
    NOTIFICATIONS;

    public static final String LABEL = "siaga.dev/for";

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What the label says; empty while there is none. */
    public static Optional<List<String>> said(Secret secret) {
        return Optional.ofNullable(secret.getMetadata().getLabels())
                .map((Map<String, String> labels) -> labels.get(LABEL))
                .map(text -> Arrays.asList(text.split("\\.")));
    }

    /** The command by which its owner says what it is for. */
    public static String command(String namespace, String secret, String words) {
        return "kubectl -n %s label --overwrite secret %s %s=%s".formatted(namespace, secret, LABEL, words);
    }
}
