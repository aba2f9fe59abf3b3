package dev.siaga.lab.maker;

import dev.siaga.lab.City;
import dev.siaga.lab.Template;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A StatefulSet and its Services, written by hand. One city keeps Patroni's lock in a ConfigMap, the others in Endpoints. */
record OwnManifests(boolean agents) implements Maker {
    private static final Template CITY = Template.read("src/test/resources/lab/estate/city.yaml");

    @Override
    public String name() {
        return agents ? "manifests" : "manifests-without-agents";
    }

    @Override
    public String images() {
        return "monitoring";
    }

    @Override
    public List<String> tools() {
        return List.of();
    }

    @Override
    public List<Path> manifests(City city, List<City> all, Path folder) {
        var lockedByConfigMap = city.equals(City.SURABAYA);
        var others = city.nearest(all).stream().map(City::name).collect(Collectors.joining(" "));
        var first = all.getFirst();
        return List.of(CITY.overlay(
                folder,
                Map.of(
                        "city",
                        city.name(),
                        "number",
                        Integer.toString(city.number()),
                        "others",
                        others,
                        "standbyOf",
                        city.equals(first) ? "" : Maker.streamIp(first),
                        "endpoints",
                        Boolean.toString(!lockedByConfigMap),
                        "agent",
                        agents
                                ? Agents.patch(!lockedByConfigMap, "cluster-name")
                                        .ofStatefulSet("patroni")
                                        .path("spec")
                                        .toString()
                                : "{}",
                        "base",
                        lockedByConfigMap ? "locked-by-configmap" : "base")));
    }

    /** The reporting database's among them. */
    @Override
    public Map<String, String> members() {
        return Map.of("cluster-name", "orders-db");
    }

    @Override
    public Data data(String pod) {
        return new Data("data-" + pod, "data");
    }

    @Override
    public String database(City city) {
        return "patroni: {scope: orders-db, credentialsSecret: orders-db-rest}";
    }

    @Override
    public boolean tellsLogEnd() {
        return true;
    }
}
