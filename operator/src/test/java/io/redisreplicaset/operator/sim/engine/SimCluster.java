package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.sim.IntentChange;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The Kubernetes side of one set: the pods, the master's Service, the operator, and the set's resource.
final class SimCluster {
    private static final int HOSTS_PER_SET = 10;

    private final World world;
    private final String name;
    private SetIntent intent;
    private final List<Pod> pods;
    private final InetSocketAddress service;
    private final SourceResource source;
    private SetRecord record = SetRecord.initial("0");
    private @Nullable SimCoordinator coordinator;
    private int coordinators;
    private int version;
    private boolean hasMemoryPressure;

    /// @param number counts the sets of a run from 0
    SimCluster(World world, int number) {
        this.world = world;
        this.name = Character.toString('a' + number);
        this.intent = world.scenario().intent(name);
        int firstHost = number * HOSTS_PER_SET + 1;
        this.pods = IntStream.range(0, world.scenario().members())
                .mapToObj(i -> new Pod(world, setId(), intent.name(i), SimNetwork.host(firstHost + i)))
                .toList();
        this.service = new InetSocketAddress(SimNetwork.host(firstHost + pods.size()), Pod.PORT);
        this.source = new SourceResource(world.trace(), name);
        world.network().route(service, this::endpoint);
    }

    String name() {
        return name;
    }

    String setId() {
        return "set-" + name;
    }

    SetIntent intent() {
        return intent.with(source.writeFence());
    }

    InetSocketAddress service() {
        return service;
    }

    /// The master port of the recorded master, which forwards connections if that pod is no longer the master.
    private InetSocketAddress endpoint() {
        return (record.master().isPresent() ? master() : pods.getFirst()).address(Pod.MASTER_PORT);
    }

    SourceResource source() {
        return source;
    }

    List<Pod> pods() {
        return pods;
    }

    List<Pod> others(Pod pod) {
        return pods.stream().filter(other -> !other.equals(pod)).toList();
    }

    private Pod pod(String node) {
        return pods.get(SetIntent.ordinalOf(node));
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
                    .forEach(event -> world.trace().add(name, event.reason().name(), event.message()));
            checkNoLossIsReported(save);
        }
    }

    /// Approves the loss of all volumes, which is then no false alarm.
    void allowDataLoss() {
        intent = IntentChange.allowDataLoss(intent, record.epoch());
    }

    /// The quorum modes promise to survive all [Rounds], so a reported loss is either real or a false alarm.
    private void checkNoLossIsReported(Action.SaveRecord save) {
        boolean isReported = save.record().lastDataLoss().isPresent()
                || save.events().stream().anyMatch(event -> event.reason() == Reason.DATA_LOST);
        if (isReported
                && intent.allowDataLoss().isEmpty()
                && world.scenario().durability().waitsForQuorum()) {
            throw new AssertionError("the operator reported DataLost within the tolerated faults");
        }
    }

    void execute(Action.PlatformRequest request) {
        switch (request) {
            case Action.CreateNode(String node, String _) -> pod(node).create();
            case Action.DeleteNode(String node, String _, boolean _) ->
                pod(node).delete();
            case Action.Label(String node, NodeRole role) -> pod(node).label(role);
            case Action.RouteClients _ -> throw new AssertionError("the simulated Service follows the record");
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
