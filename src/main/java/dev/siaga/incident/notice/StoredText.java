package dev.siaga.incident.notice;

import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.WrittenText;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The text of a ConfigMap's key. {@code kubectl create configmap --from-file} stores as binary what isn't UTF-8, as some editors save it. */
final class StoredText {

    private StoredText() {}

    static String of(ConfigMap map, String key) {
        Map<String, String> texts = Optional.ofNullable(map.getData()).orElseGet(Map::of);
        Map<String, String> binaries = Optional.ofNullable(map.getBinaryData()).orElseGet(Map::of);
        if (texts.get(key) != null) {
            return texts.get(key);
        }
        if (binaries.get(key) != null) {
            return WrittenText.decoded(key, Base64.getDecoder().decode(binaries.get(key)));
        }
        var others = new TreeSet<>(texts.keySet());
        others.addAll(binaries.keySet());
        throw new MalformedAnswer("has no key " + key
                + (others.isEmpty() ? "" : ": rename it, if it is one of " + String.join(", ", others)));
    }
}
