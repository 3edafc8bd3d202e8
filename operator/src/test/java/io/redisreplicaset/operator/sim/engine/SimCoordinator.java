package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;

import io.redisreplicaset.operator.coordinator.SocketlessLinks;
import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverMachine;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// One run of the operator. It polls the data nodes, runs the production [FailoverMachine], and executes its actions.
final class SimCoordinator {
    static final InetAddress HOST = SimNetwork.host(100);
    private static final long POLL_NANOS = 200 * MS;

    /// How soon a finished action may be repeated, if its effect takes time to become visible.
    private static final long COOLDOWN_NANOS = 100 * MS;

    private final World world;
    private final Timeline time;
    private final SimCluster cluster;
    private final SocketlessLinks protocol;
    private final SimSourceSync sourceSync;
    private final Map<String, SimLink> links = new TreeMap<>();
    private final Set<Action> inFlight = new HashSet<>();
    private CoordinatorState memory;
    private String phaseReason = "";
    private long nextStepAt = Long.MAX_VALUE;
    private boolean isSaving;
    private boolean hasCrashed;

    SimCoordinator(World world, SimCluster cluster, String id) {
        this.world = world;
        this.time = world.time();
        this.cluster = cluster;
        this.protocol = new SocketlessLinks(cluster.setId(), id);
        this.memory = CoordinatorState.fresh(id, time.instant());
        this.sourceSync = new SimSourceSync(world, cluster);
        Duration timeout = cluster.intent().deadlines().command();
        cluster.pods().forEach(pod -> links.put(pod.name(), new SimLink(world, pod, protocol, timeout)));
        links.keySet().forEach(node -> link(node).run(protocol.request(new Action.PollStatus(node)), () -> {}));
        // As in production, the first step waits for the first answers.
        after(cluster.intent().deadlines().firstAnswers().toNanos(), this::poll);
    }

    void crash() {
        hasCrashed = true;
        sourceSync.close();
        links.values().forEach(SimLink::close);
    }

    private void after(long nanos, Runnable task) {
        time.after(nanos, () -> {
            if (!hasCrashed) {
                task.run();
            }
        });
    }

    private SimLink link(String node) {
        return Objects.requireNonNull(links.get(node));
    }

    private void poll() {
        links.forEach((node, link) -> {
            if (link.isIdle()) {
                link.run(protocol.request(new Action.PollStatus(node)), () -> stepIn(0));
            }
        });
        after(POLL_NANOS, this::poll);
    }

    private void stepIn(long nanos) {
        long delay = Math.max(nanos, MS);
        long at = time.now() + delay;
        if (at < nextStepAt) {
            nextStepAt = at;
            after(delay, () -> {
                if (nextStepAt == at) {
                    nextStepAt = Long.MAX_VALUE;
                    step();
                }
            });
        }
    }

    private void step() {
        if (isSaving) {
            return;
        }
        SetRecord record = cluster.record();
        Instant now = time.instant();
        ObservedSet observed = protocol.observe(cluster.observe(), record, now);
        ClusterView view = new ClusterView(record, observed, cluster.intent(), now);
        FailoverStep step = FailoverMachine.step(view, memory.withMasterSign(protocol.masterSign()));
        memory = step.memory();
        if (!step.phaseReason().equals(phaseReason)) {
            phaseReason = step.phaseReason();
            world.trace().add(cluster.name(), "phase " + step.phase().word(), phaseReason);
        }
        step.actions().forEach(this::execute);
        sourceSync.reconcile(view);
    }

    private void execute(Action action) {
        switch (action) {
            case Action.NodeRequest request -> send(request);
            case Action.PlatformRequest request -> {
                if (inFlight.add(request)) {
                    time.after(apiLatency(), () -> cluster.execute(request));
                    finishIn(COOLDOWN_NANOS, request);
                }
            }
            case Action.SaveRecord save -> save(save);
            case Action.WaitUntil(Instant at, String _) ->
                stepIn(Duration.between(time.instant(), at).toNanos());
            case Action.Emit _, Action.DeferStop _ -> {}
        }
    }

    private void send(Action.NodeRequest action) {
        if (!inFlight.add(action)) {
            return;
        }
        SocketlessLinks.Request request = protocol.request(action);
        if (!request.isStatus()) {
            world.trace().add(cluster.name(), "command", request.node() + " " + String.join(" ", request.words()));
        }
        boolean isUrgent = request.isStatus()
                || action instanceof Action.Fence
                || action instanceof Action.Promote
                || action instanceof Action.Pause;
        link(request.node()).run(request, () -> {
            finishIn(isUrgent ? 0 : COOLDOWN_NANOS, action);
            stepIn(0);
        });
    }

    private void finishIn(long nanos, Action action) {
        after(nanos, () -> {
            inFlight.remove(action);
            stepIn(0);
        });
    }

    /// Blocks further steps, as in production. The write arrives even if the operator crashes meanwhile.
    private void save(Action.SaveRecord save) {
        isSaving = true;
        time.after(apiLatency(), () -> {
            cluster.save(save);
            isSaving = false;
            stepIn(0);
        });
    }

    private long apiLatency() {
        return time.between(MS, 20 * MS);
    }
}
