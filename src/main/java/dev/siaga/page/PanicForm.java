package dev.siaga.page;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * What somebody has entered on the form for an incident. Every answer but the confirmation shows it again, so that nothing is typed twice.
 *
 * @param nonce tells this form from the next one with the same text
 */
record PanicForm(String namespace, String title, String severity, String nonce) {
    private static final Set<String> SEVERITIES = Set.of("SEV1", "SEV2", "SEV3");
    private static final String USUAL = "SEV2";
    private static final int NONCE_LENGTH = 12;

    PanicForm {
        namespace = Objects.toString(namespace, "");
        title = Objects.toString(title, "").strip();
        severity = Objects.toString(severity, "");
        nonce = Objects.toString(nonce, "");
    }

    static PanicForm blank(String namespace) {
        return new PanicForm(namespace, "", USUAL, "").corrected();
    }

    /** Whether the fields that nobody types in are as the form offers them. */
    boolean wellFormed() {
        return !namespace.isEmpty() && SEVERITIES.contains(severity) && hasNonce();
    }

    /** One that can be sent again. */
    PanicForm corrected() {
        return new PanicForm(
                namespace,
                title,
                SEVERITIES.contains(severity) ? severity : USUAL,
                hasNonce()
                        ? nonce
                        : UUID.randomUUID().toString().replace("-", "").substring(0, NONCE_LENGTH));
    }

    /** The only choice that is left where nobody knows who the visitor is. */
    List<String> chosen() {
        return namespace.isEmpty() ? List.of() : List.of(namespace);
    }

    private boolean hasNonce() {
        return nonce.matches("[0-9a-f]{" + NONCE_LENGTH + "}");
    }
}
