package dev.siaga.city;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.patroni.LogEnd;
import dev.siaga.adapter.patroni.MemberRecord;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeSpecBuilder;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is kept in memory of watched Pods and Nodes: the parts that Siaga reads. A reader of another part adds it here. */
final class CachedFields {
    private CachedFields() {}

    static Pod pod(Pod whole) {
        return new PodBuilder()
                .withMetadata(written(meta(whole.getMetadata()), whole.getMetadata()))
                .withSpec(Optional.ofNullable(whole.getSpec())
                        .map(CachedFields::spec)
                        .orElse(null))
                .withStatus(Optional.ofNullable(whole.getStatus())
                        .map(CachedFields::status)
                        .orElse(null))
                .build();
    }

    static Node node(Node whole) {
        return new NodeBuilder()
                .withMetadata(meta(whole.getMetadata()))
                .withSpec(Optional.ofNullable(whole.getSpec())
                        .map(CachedFields::spec)
                        .orElse(null))
                .withStatus(Optional.ofNullable(whole.getStatus())
                        .map(CachedFields::status)
                        .orElse(null))
                .build();
    }

    private static ObjectMeta meta(ObjectMeta whole) {
        return new ObjectMetaBuilder()
                .withName(whole.getName())
                .withNamespace(whole.getNamespace())
                .withUid(whole.getUid())
                .withResourceVersion(whole.getResourceVersion())
                .withCreationTimestamp(whole.getCreationTimestamp())
                .withDeletionTimestamp(whole.getDeletionTimestamp())
                .withLabels(whole.getLabels())
                .withOwnerReferences(owners(whole))
                .build();
    }

    private static List<OwnerReference> owners(ObjectMeta whole) {
        return Stream.ofNullable(whole.getOwnerReferences())
                .flatMap(List::stream)
                .map(owner -> new OwnerReferenceBuilder()
                        .withKind(owner.getKind())
                        .withName(owner.getName())
                        .build())
                .toList();
    }

    private static ObjectMeta written(ObjectMeta kept, ObjectMeta whole) {
        kept.setAnnotations(whole.getAnnotations().entrySet().stream()
                .filter(note -> note.getKey().equals(MemberRecord.ANNOTATION)
                        || note.getKey().equals(LogEnd.ANNOTATION)
                        || GuardReport.ANNOTATIONS.contains(note.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
        return kept;
    }

    private static PodSpec spec(PodSpec whole) {
        return new PodSpecBuilder()
                .withNodeName(whole.getNodeName())
                .withHostNetwork(whole.getHostNetwork())
                .withHostname(whole.getHostname())
                .withSubdomain(whole.getSubdomain())
                .withNodeSelector(whole.getNodeSelector())
                .withAffinity(Optional.ofNullable(whole.getAffinity())
                        .map(all -> new AffinityBuilder()
                                .withNodeAffinity(all.getNodeAffinity())
                                .build())
                        .orElse(null))
                .withTolerations(whole.getTolerations())
                .withTerminationGracePeriodSeconds(whole.getTerminationGracePeriodSeconds())
                .withContainers(whole.getContainers().stream()
                        .map(CachedFields::container)
                        .toList())
                .withInitContainers(whole.getInitContainers().stream()
                        .filter(sidecar -> sidecar.getName().equals(AgentStatus.CONTAINER))
                        .map(CachedFields::container)
                        .toList())
                .withVolumes(whole.getVolumes().stream()
                        .filter(volume -> volume.getPersistentVolumeClaim() != null)
                        .map(CachedFields::volume)
                        .toList())
                .build();
    }

    private static Container container(Container whole) {
        return new ContainerBuilder()
                .withName(whole.getName())
                .withPorts(whole.getPorts())
                .withResources(Optional.ofNullable(whole.getResources())
                        .map(all -> new ResourceRequirementsBuilder()
                                .withRequests(all.getRequests())
                                .build())
                        .orElse(null))
                .withEnv(ApiRoad.telling(whole.getEnv()))
                .withImage(whole.getImage())
                .build();
    }

    private static Volume volume(Volume whole) {
        return new VolumeBuilder()
                .withName(whole.getName())
                .withPersistentVolumeClaim(whole.getPersistentVolumeClaim())
                .build();
    }

    private static PodStatus status(PodStatus whole) {
        return new PodStatusBuilder()
                .withPhase(whole.getPhase())
                .withPodIP(whole.getPodIP())
                .withPodIPs(whole.getPodIPs())
                .withConditions(whole.getConditions())
                .withContainerStatuses(statuses(whole.getContainerStatuses()))
                .build();
    }

    private static List<ContainerStatus> statuses(List<ContainerStatus> whole) {
        return whole.stream()
                .map(one -> new ContainerStatusBuilder()
                        .withName(one.getName())
                        .withState(one.getState())
                        .build())
                .toList();
    }

    private static NodeSpec spec(NodeSpec whole) {
        return new NodeSpecBuilder()
                .withTaints(whole.getTaints())
                .withUnschedulable(whole.getUnschedulable())
                .build();
    }

    private static NodeStatus status(NodeStatus whole) {
        return new NodeStatusBuilder()
                .withAllocatable(whole.getAllocatable())
                .withConditions(whole.getConditions().stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .toList())
                .build();
    }
}
