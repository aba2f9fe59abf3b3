package dev.siaga.page;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** What is made of a token so that it needn't be kept or shown. */
final class Token {
    private static final String MAC = "HmacSHA256";
    private static final String FORM = "siaga-form";

    private Token() {}

    /** By which it is found again. */
    static String fingerprint(String token) {
        try {
            return hex(MessageDigest.getInstance("SHA-256").digest(bytes(token)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What a form of ours carries: only who has the token could have made it. */
    static String formKey(String token) {
        return proof(token, FORM);
    }

    /** That this page has said something to who has the token. */
    static String proof(String token, String said) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(bytes(token), MAC));
            return hex(mac.doFinal(bytes(said)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static boolean formKeyFits(String token, String key) {
        return proves(token, FORM, key);
    }

    static boolean proves(String token, String said, String proof) {
        return proof != null && !token.isEmpty() && MessageDigest.isEqual(bytes(proof(token, said)), bytes(proof));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
