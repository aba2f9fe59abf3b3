package dev.siaga.adapter.prometheus;

import java.util.Collection;
import java.util.stream.Collectors;

/** Questions to the metrics of OpenCost: each has one value, in money an hour. Series that two jobs scrape count once. */
public final class OpenCost {
    private static final String GIBIBYTE = " / 1073741824";

    private OpenCost() {}

    /** All Nodes, and the disks and load balancers beside them. */
    public static String cluster() {
        return "sum(max by (node) (node_total_hourly_cost)) + (" + disks("") + " or vector(0))"
                + " + (sum(max by (namespace, service_name) (kubecost_load_balancer_cost)) or vector(0))";
    }

    /** What these Pods take of their Nodes, and their disks. */
    public static String pods(String namespace, Collection<String> names) {
        String those = "{namespace=\"%s\",pod=~\"%s\"}"
                .formatted(
                        namespace,
                        names.stream().sorted().map(OpenCost::exactly).collect(Collectors.joining("|")));
        return taken("container_cpu_allocation" + those, "", "node_cpu_hourly_cost")
                + " + "
                + taken("container_memory_allocation_bytes" + those, GIBIBYTE, "node_ram_hourly_cost")
                + " + (" + disks(those) + " or vector(0))";
    }

    /** A gigabyte that leaves for another city. That may be in another cloud, where the price between regions doesn't apply. */
    public static String gigabyteOut() {
        return "max(kubecost_network_internet_egress_cost)";
    }

    /** A Pod's name may hold dots. */
    private static String exactly(String name) {
        return name.replace(".", "[.]");
    }

    private static String taken(String allocated, String unit, String price) {
        return "sum(max by (pod, container, node) (%s)%s * on (node) group_left () max by (node) (%s))"
                .formatted(allocated, unit, price);
    }

    /** OpenCost divides a volume among the Pods that mount it. */
    private static String disks(String those) {
        return "sum(max by (persistentvolume, pod) (pod_pvc_allocation%s)%s * on (persistentvolume) group_left () max by (persistentvolume) (pv_hourly_cost))"
                .formatted(those, GIBIBYTE);
    }
}
