package dev.siaga.lab.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The address that the network plugin has given to each Pod. It is noted before a container starts, while the API
 * server may tell it seconds later, and a probe must not miss what a database does first.
 *
 * @param folders those that are /var/lib/cni/results on the Nodes
 */
public record PodAddresses(List<Path> folders) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public PodAddresses {
        folders = List.copyOf(folders);
    }

    /** By the names of the Pods. A Pod that has started again has an old result too, until the kubelet removes that. */
    public Map<String, String> in(String namespace) {
        var addresses = new HashMap<String, String>();
        folders.stream()
                .flatMap(folder -> Stream.ofNullable(folder.toFile().listFiles((_, name) -> name.startsWith("pods-"))))
                .flatMap(Stream::of)
                .sorted(Comparator.comparingLong(File::lastModified))
                .map(PodAddresses::read)
                .filter(result -> argument(result, "K8S_POD_NAMESPACE").equals(namespace))
                .forEach(result -> addresses.put(
                        argument(result, "K8S_POD_NAME"),
                        result.at("/result/ips/0/address").asText().replaceFirst("/.*", "")));
        return addresses;
    }

    private static String argument(JsonNode result, String name) {
        return result.path("cniArgs")
                .valueStream()
                .filter(pair -> pair.path(0).asText().equals(name))
                .map(pair -> pair.path(1).asText())
                .findFirst()
                .orElse("");
    }

    private static JsonNode read(File file) {
        try {
            return JSON.readTree(file);
        } catch (IOException _) {
            return JSON.missingNode(); // it is being written or removed
        }
    }
}
