package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The Kubernetes side of a run: the pods, the operator, and the set's record in its status.
final class SimCluster {
    private final World world;
    private final List<Pod> pods;
    private SetRecord record = SetRecord.initial("0");
    private @Nullable SimCoordinator coordinator;
    private int coordinators;
    private int version;
    private boolean hasMemoryPressure;

    SimCluster(World world) {
        this.world = world;
        this.pods = IntStream.range(0, Scenario.MEMBERS)
                .mapToObj(i -> new Pod(world, world.scenario().intent().name(i), SimNetwork.host(i + 1)))
                .toList();
    }

    List<Pod> pods() {
        return pods;
    }

    List<Pod> others(Pod pod) {
        return pods.stream().filter(other -> !other.equals(pod)).toList();
    }

    private Pod pod(String name) {
        return pods.get(SetIntent.ordinalOf(name));
    }

    /// The master according to the record. The set must have been bootstrapped.
    Pod master() {
        return pod(record.master().orElseThrow().node().name());
    }

    SetRecord record() {
        return record;
    }

    List<RuntimeNode> observe() {
        return pods.stream().flatMap(pod -> pod.observe().stream()).toList();
    }

    /// Whether no election is open, and every member is a ready voter.
    boolean isHealthy() {
        return record.attempt().isEmpty()
                && record.unfinished().isEmpty()
                && record.config().voters().size() == pods.size()
                && pods.stream().allMatch(Pod::isReady);
    }

    /// Records a memory squeeze or a burst of writes, whose effects may last until [#recovered].
    void markMemoryPressure() {
        hasMemoryPressure = true;
    }

    /// Whether a member may reply -OOM. Without pressure, eviction must free enough memory for every write.
    boolean mayLackMemory() {
        return hasMemoryPressure && world.scenario().limits() == Scenario.Limits.TIGHT_MEMORY;
    }

    void recovered() {
        hasMemoryPressure = false;
        pods.forEach(Pod::recovered);
    }

    /// Replaces the record by compare-and-swap.
    void save(Action.SaveRecord save) {
        if (record.version().equals(save.expectedVersion())) {
            record = save.record().withVersion(Integer.toString(++version));
            save.events()
                    .forEach(event ->
                            world.trace().add("operator", event.reason().name(), event.message()));
            checkNoLossIsReported(save);
        }
    }

    /// The quorum modes promise to survive all [Rounds], so a reported loss is either real or a false alarm.
    private void checkNoLossIsReported(Action.SaveRecord save) {
        boolean isReported = save.record().lastDataLoss().isPresent()
                || save.events().stream().anyMatch(event -> event.reason() == Reason.DATA_LOST);
        if (isReported && world.scenario().durability().waitsForQuorum()) {
            throw new AssertionError("the operator reported DataLost within the tolerated faults");
        }
    }

    void execute(Action.PlatformRequest request) {
        switch (request) {
            case Action.CreateNode(String node, String _) -> pod(node).create();
            case Action.DeleteNode(String node, String _) -> pod(node).delete();
            case Action.Label(String node, NodeRole role) -> pod(node).label(role);
            case Action.RouteClients _ -> throw new AssertionError("the simulated clients use no Service");
        }
    }

    /// Starts the operator, unless it runs.
    void startOperator() {
        if (coordinator == null) {
            coordinator = new SimCoordinator(world, this, "operator-" + ++coordinators);
        }
    }

    void killOperator() {
        if (coordinator != null) {
            coordinator.crash();
            coordinator = null;
        }
    }
}
