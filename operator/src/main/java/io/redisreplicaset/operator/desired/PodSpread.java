package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.ZoneSpread;
import java.util.List;
import java.util.stream.Stream;

/// The topology spread constraints of a data node's pod.
public final class PodSpread {
    public static final String ZONE = "topology.kubernetes.io/zone";

    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final String PREFERRED = "ScheduleAnyway";

    private PodSpread() {}

    /// Returns the user's topology spread constraints, plus defaults for the topology keys that the user left out.
    /// By default, spreading over Kubernetes nodes is only a preference, so that the pods also start on a one-node
    /// cluster.
    static List<TopologySpreadConstraint> of(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        List<TopologySpreadConstraint> written = set.getSpec().topologySpreadConstraints();
        Stream<TopologySpreadConstraint> defaults = Stream.concat(
                        Stream.of(over(HOSTNAME, PREFERRED)),
                        Stream.ofNullable(set.getSpec().topology().zoneSpread()).map(PodSpread::overZones))
                .filter(constraint -> !names(written, constraint.getTopologyKey()));
        return Stream.concat(defaults, written.stream())
                .map(constraint -> withSelector(constraint, name))
                .toList();
    }

    /// Whether the scheduler tries to put this pod into another zone than the others of its set.
    public static boolean coversZones(Pod pod) {
        return names(pod.getSpec().getTopologySpreadConstraints(), ZONE);
    }

    private static boolean names(List<TopologySpreadConstraint> constraints, String key) {
        return constraints.stream().anyMatch(constraint -> key.equals(constraint.getTopologyKey()));
    }

    private static TopologySpreadConstraint overZones(ZoneSpread spread) {
        return switch (spread) {
            case PREFERRED -> over(ZONE, PREFERRED);
            case REQUIRED -> over(ZONE, "DoNotSchedule");
        };
    }

    private static TopologySpreadConstraint over(String key, String whenUnsatisfiable) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(key)
                .withWhenUnsatisfiable(whenUnsatisfiable)
                .build();
    }

    private static TopologySpreadConstraint withSelector(TopologySpreadConstraint constraint, String set) {
        return constraint.getLabelSelector() != null
                ? constraint
                : constraint
                        .edit()
                        .withNewLabelSelector()
                        .withMatchLabels(Labels.selector(set))
                        .endLabelSelector()
                        .build();
    }
}
