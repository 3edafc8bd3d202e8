package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The EndpointSlice of the master's Service: one address, written by the operator.
///
/// A Service with a selector would have its endpoints from the cluster's own controller, in two changes: the old master
/// leaves, the new one comes. Proxies carry out the first at once and the second a second later. This slice changes
/// from the one to the other at once.
///
/// It looks as that controller's do, but for two things. The endpoint is `ready` whatever the kubelet's probe says:
/// that is a second behind, and the failover protocol knows better. And there are no zone hints: they choose among
/// several endpoints.
public final class MasterSlice {
    /// By which a slice belongs to a Service, and to whoever writes it.
    static final String SERVICE_LABEL = "kubernetes.io/service-name";

    public static final String WRITER_LABEL = "endpointslice.kubernetes.io/managed-by";

    /// With the value `true`. A restored slice would lead to the address of the original master.
    public static final String NO_BACKUP_LABEL = "velero.io/exclude-from-backup";

    /// The highest epoch that was known when it was written.
    static final String EPOCH = RedisReplicaSet.GROUP + "/epoch";

    private static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    private MasterSlice() {}

    /// One for each IP family of the pod, the cluster's primary one first. Proxies heed those that the Service has.
    ///
    /// @param pod has an address
    public static List<EndpointSlice> of(RedisReplicaSet set, Pod pod, long epoch) {
        List<String> names = Names.masterSlices(set.getMetadata().getName());
        List<String> addresses = addresses(pod);
        return IntStream.range(0, addresses.size())
                .mapToObj(family -> slice(set, names.get(family), pod, addresses.get(family), epoch))
                .toList();
    }

    /// None, one, or one of each family.
    public static List<String> addresses(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        Stream.ofNullable(status.getPodIP()),
                        status.getPodIPs().stream().map(PodIP::getIp)))
                .distinct()
                .limit(Bounds.IP_FAMILIES)
                .toList();
    }

    private static EndpointSlice slice(RedisReplicaSet set, String sliceName, Pod pod, String address, long epoch) {
        return new EndpointSliceBuilder()
                .withMetadata(metadata(set, sliceName)
                        .addToAnnotations(Map.of(EPOCH, String.valueOf(epoch)))
                        .build())
                .withAddressType(address.contains(":") ? "IPv6" : "IPv4")
                .withEndpoints(endpoint(pod, address))
                .withPorts(new EndpointPortBuilder()
                        .withName(NodePorts.REDIS_NAME)
                        .withPort(port(pod))
                        .withProtocol("TCP")
                        .build())
                .build();
    }

    /// The metadata of a slice, without the epoch.
    public static ObjectMetaBuilder metadata(RedisReplicaSet set, String sliceName) {
        String name = set.getMetadata().getName();
        Map<String, String> labels = new LinkedHashMap<>(Labels.ofSet(name));
        labels.put(SERVICE_LABEL, Names.masterService(name));
        labels.put(WRITER_LABEL, Labels.OPERATOR);
        labels.put(NO_BACKUP_LABEL, "true");
        return Metadata.owned(set, sliceName, labels);
    }

    private static Endpoint endpoint(Pod pod, String address) {
        return new EndpointBuilder()
                .withAddresses(address)
                .withNewConditions()
                .withReady(true)
                .withServing(true)
                .withTerminating(pod.getMetadata().getDeletionTimestamp() != null)
                .endConditions()
                .withNodeName(pod.getSpec().getNodeName())
                .withZone(pod.getMetadata().getLabels().get(ZONE_LABEL))
                .withTargetRef(new ObjectReferenceBuilder()
                        .withKind("Pod")
                        .withNamespace(pod.getMetadata().getNamespace())
                        .withName(pod.getMetadata().getName())
                        .withUid(pod.getMetadata().getUid())
                        .build())
                .build();
    }

    /// A pod that an earlier release made has no port for clients of the master, and serves them as long as it is one.
    private static int port(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> NodePorts.MASTER_NAME.equals(port.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElse(NodePorts.REDIS);
    }

    /// The pod among these that the slice leads to; empty where its address is none of theirs any more.
    public static Optional<String> leadsTo(EndpointSlice slice, List<Pod> pods) {
        return pods.stream()
                .filter(pod -> isLedTo(slice, pod))
                .map(pod -> pod.getMetadata().getName())
                .findFirst();
    }

    /// Conditions do not count: a change of theirs alone would only keep the proxies busy when the next master comes.
    private static boolean isLedTo(EndpointSlice slice, Pod pod) {
        return slice.getEndpoints() != null
                && slice.getEndpoints().size() == 1
                && addresses(pod).stream()
                        .map(List::of)
                        .anyMatch(slice.getEndpoints().getFirst().getAddresses()::equals)
                && slice.getEndpoints().getFirst().getTargetRef() != null
                && pod.getMetadata()
                        .getUid()
                        .equals(slice.getEndpoints().getFirst().getTargetRef().getUid())
                && slice.getPorts().size() == 1
                && slice.getPorts().getFirst().getPort() == port(pod);
    }

    /// Whether the slice stays as it is, although clients are to be led to `wanted`: they are, or somebody who knows of
    /// a later epoch has led them to a pod that is there. An epoch that the set has forgotten, with its status,
    /// guards no address where nobody is.
    ///
    /// @param pods of the set
    public static boolean stays(EndpointSlice slice, Pod wanted, List<Pod> pods, long epoch) {
        return leadsTo(slice, List.of(wanted)).isPresent()
                || (epoch(slice) > epoch && leadsTo(slice, pods).isPresent());
    }

    /// 0 where somebody has taken it away.
    public static long epoch(EndpointSlice slice) {
        Map<String, String> annotations = slice.getMetadata().getAnnotations();
        String epoch = annotations == null ? null : annotations.get(EPOCH);
        return epoch != null && epoch.matches("[0-9]{1,18}") ? Long.parseLong(epoch) : 0;
    }
}
