package dev.siaga.adapter.etcd;

/** The keys that begin with one of these prefixes, and all keys between them. */
public record KeyRange(String first, String last) {
    boolean holds(String key) {
        return key.compareTo(first) >= 0 && (key.compareTo(last) <= 0 || key.startsWith(last));
    }
}
