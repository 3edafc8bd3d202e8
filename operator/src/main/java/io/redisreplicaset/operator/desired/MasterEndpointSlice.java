package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.ShardSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the EndpointSlice of the master's Service. The operator writes it directly. It has one ready endpoint,
/// followed by any [FormerMasters].
///
/// With a selector, the EndpointSlice controller would remove the old master and add the new one in two updates, and
/// kube-proxy would apply the second a second late. This slice switches in a single update.
///
/// It differs from the controller's slices in two ways. The master is always `ready`, because the readiness probe
/// lags the failover protocol by a second. And it has no zone hints, which are pointless for one endpoint.
public final class MasterEndpointSlice {
    /// The standard labels that tie an EndpointSlice to its Service and to its controller.
    static final String SERVICE_LABEL = "kubernetes.io/service-name";

    public static final String WRITER_LABEL = "endpointslice.kubernetes.io/managed-by";

    /// Set to `true` to exclude the slice from Velero backups: a restored slice would point to the original master.
    public static final String NO_BACKUP_LABEL = "velero.io/exclude-from-backup";

    /// The annotation that holds the latest epoch at the time the EndpointSlice was written. It stops an operator with
    /// outdated state from routing clients back to an old master.
    public static final String EPOCH = RedisReplicaSet.GROUP + "/epoch";

    private MasterEndpointSlice() {}

    /// Builds the slices of [#names], primary family first. kube-proxy uses only the Service's families.
    ///
    /// @param pod must have an IP address
    public static List<EndpointSlice> of(RedisReplicaSet set, Pod pod, long epoch) {
        List<String> addresses = addresses(pod);
        List<String> names = names(set, pod);
        return IntStream.range(0, names.size())
                .mapToObj(i -> slice(set, names.get(i), pod, addresses.get(i % addresses.size()), epoch))
                .toList();
    }

    /// The slices that lead to this pod while it is the master: one per IP family for the master's Service, and then
    /// for the [ExternalService] if the pod listens for that.
    public static List<String> names(RedisReplicaSet set, Pod pod) {
        String name = set.getMetadata().getName();
        List<String> external = NodePorts.hasExternal(set.getSpec()) && NodePorts.hasExternal(pod)
                ? Names.externalSlices(name)
                : List.of();
        return Stream.of(Names.masterSlices(name), external)
                .flatMap(ofService -> ofService.stream().limit(addresses(pod).size()))
                .toList();
    }

    /// Whether the slice is left from external access that the spec no longer has.
    public static boolean isObsolete(RedisReplicaSet set, EndpointSlice slice) {
        return isExternal(slice) && !NodePorts.hasExternal(set.getSpec());
    }

    private static boolean isExternal(EndpointSlice slice) {
        String set = slice.getMetadata().getLabels().getOrDefault(Labels.SET, "");
        return Names.externalSlices(set).contains(slice.getMetadata().getName());
    }

    /// Returns the set's `spec.shard` if the slice of this name belongs to the [ExternalService].
    private static Optional<ShardSpec> externalShard(RedisReplicaSet set, String sliceName) {
        return Optional.ofNullable(set.getSpec().shard())
                .filter(_ -> Names.externalSlices(set.getMetadata().getName()).contains(sliceName));
    }

    /// Returns the pod's IP addresses: at most one per IP family.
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
                .withPorts(externalShard(set, sliceName)
                        .map(MasterEndpointSlice::externalPorts)
                        .orElseGet(() -> List.of(tcpPort(NodePorts.REDIS_NAME, port(pod)))))
                .build();
    }

    private static List<EndpointPort> externalPorts(ShardSpec shard) {
        return List.of(
                tcpPort(ExternalService.ENTRY_PORT_NAME, NodePorts.EXTERNAL),
                tcpPort(ExternalService.portName(shard.index()), NodePorts.EXTERNAL));
    }

    private static EndpointPort tcpPort(String name, int number) {
        return new EndpointPortBuilder()
                .withName(name)
                .withPort(number)
                .withProtocol("TCP")
                .build();
    }

    /// Builds the EndpointSlice's name, labels and owner reference, without the epoch annotation.
    public static ObjectMetaBuilder metadata(RedisReplicaSet set, String sliceName) {
        String name = set.getMetadata().getName();
        Map<String, String> labels = new LinkedHashMap<>(Labels.ofSet(name));
        labels.put(
                SERVICE_LABEL,
                externalShard(set, sliceName)
                        .map(shard -> Names.shardedExternalService(shard.of()))
                        .orElse(Names.masterService(name)));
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
                .withZone(pod.getMetadata().getLabels().get(PodSpread.ZONE))
                .withTargetRef(new ObjectReferenceBuilder()
                        .withKind("Pod")
                        .withNamespace(pod.getMetadata().getNamespace())
                        .withName(pod.getMetadata().getName())
                        .withUid(pod.getMetadata().getUid())
                        .build())
                .build();
    }

    /// Returns the pod port that the master's Service targets. This is 6378, which always forwards to the current
    /// master. Older pods lack that port, and use 6379.
    private static int port(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> NodePorts.MASTER_NAME.equals(port.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElse(NodePorts.REDIS);
    }

    /// Returns the name of the pod that the slice points to, or empty if it matches none of `pods`.
    public static Optional<String> targetPod(EndpointSlice slice, List<Pod> pods) {
        return pods.stream()
                .filter(pod -> pointsTo(slice, pod))
                .map(pod -> pod.getMetadata().getName())
                .findFirst();
    }

    /// Whether this pod is the only ready endpoint. Conditions such as `terminating` are not compared. kube-proxy
    /// limits its sync rate, so an update just for them could delay the switch to the next master.
    private static boolean pointsTo(EndpointSlice slice, Pod pod) {
        List<Endpoint> ready =
                endpoints(slice).filter(MasterEndpointSlice::isReady).toList();
        return ready.size() == 1 && belongsTo(ready.getFirst(), pod) && hasPortsOf(slice, pod);
    }

    private static boolean hasPortsOf(EndpointSlice slice, Pod pod) {
        List<Integer> wanted = isExternal(slice) ? List.of(NodePorts.EXTERNAL, NodePorts.EXTERNAL) : List.of(port(pod));
        return slice.getPorts().stream().map(EndpointPort::getPort).toList().equals(wanted);
    }

    static Stream<Endpoint> endpoints(EndpointSlice slice) {
        return Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream);
    }

    /// Kubernetes defines a missing condition as ready.
    static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    static boolean belongsTo(Endpoint endpoint, Pod pod) {
        return addresses(pod).stream().map(List::of).anyMatch(endpoint.getAddresses()::equals)
                && endpoint.getTargetRef() != null
                && pod.getMetadata().getUid().equals(endpoint.getTargetRef().getUid());
    }

    /// Whether to leave the EndpointSlice unchanged. True if it already points to `wanted`, or if a newer election
    /// pointed it to another pod.
    ///
    /// That other pod must still exist. Otherwise, after the replica set's status is lost, an old slice with a high
    /// epoch could keep a dead address forever.
    ///
    /// @param pods all pods of the replica set
    public static boolean shouldKeep(EndpointSlice slice, Pod wanted, List<Pod> pods, long epoch) {
        return targetPod(slice, List.of(wanted)).isPresent()
                || (epoch(slice) > epoch && targetPod(slice, pods).isPresent());
    }

    /// Returns the slice's epoch annotation, or 0 if it is missing or invalid.
    public static long epoch(EndpointSlice slice) {
        String epoch = Annotations.get(slice, EPOCH).orElse("");
        return epoch.matches("[0-9]{1,18}") ? Long.parseLong(epoch) : 0;
    }
}
