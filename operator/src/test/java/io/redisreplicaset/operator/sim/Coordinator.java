package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverMachine;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StopFacts;
import io.redisreplicaset.operator.topology.model.TrialSave;
import io.redisreplicaset.operator.topology.plan.StandIn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A simulated coordinator: it observes the set, runs [FailoverMachine] and executes the returned actions.
///
/// It can crash or freeze at any moment, including between a decision and any of its actions. Requests already in
/// flight still arrive.
final class Coordinator {
    private static final Instant EPOCH_OF_ITS_CLOCK = Instant.parse("2026-01-01T00:00:00Z");

    private final Sim sim;
    private final String name;
    private final List<Runnable> deferredTasks = new ArrayList<>();
    private Duration clockOffset;
    private Lane toApi;
    private Lane fromApi;
    private int incarnation;
    private int actionCount;
    private boolean isAlive;
    private boolean isFrozen;
    private boolean isStepScheduled;
    private long dueAt;
    private long wakesAt = Long.MAX_VALUE;
    private String lastReason = "";
    private @Nullable Knowledge knowledge;

    /// The in-memory state of one incarnation (one run of the coordinator process).
    private final class Knowledge {
        final Map<String, PodObservations> seen = new LinkedHashMap<>();

        /// When each data node signalled a change that no poll has fetched yet.
        final Map<String, Instant> announced = new HashMap<>();

        final Map<String, TrialSave> trialSaves = new HashMap<>();
        final SimActionExecutor hands;
        CoordinatorState memory;
        Optional<SetRecord> record = Optional.empty();
        Optional<Cluster.View> view = Optional.empty();
        Optional<MasterEndpoint> endpoint = Optional.empty();

        Knowledge(CoordinatorState memory) {
            this.memory = memory;
            this.hands = new SimActionExecutor(sim, Coordinator.this, memory.coordinator());
        }
    }

    Coordinator(Sim sim, String name, Duration clockOffset) {
        this.sim = sim;
        this.name = name;
        this.clockOffset = clockOffset;
        this.toApi = new Lane(sim.network(), name, Sim.API);
        this.fromApi = new Lane(sim.network(), Sim.API, name);
    }

    String name() {
        return name;
    }

    /// `status.phaseReason` of the last step.
    String phaseReason() {
        return lastReason;
    }

    boolean isAlive() {
        return isAlive;
    }

    boolean isFrozen() {
        return isFrozen;
    }

    Lane toApi() {
        return toApi;
    }

    Lane fromApi() {
        return fromApi;
    }

    Instant now() {
        return EPOCH_OF_ITS_CLOCK.plus(clockOffset).plusNanos(sim.time().now());
    }

    /// Shifts the clock. Call it only between incarnations, because the clock is monotonic within one.
    void clockJumps(Duration by) {
        clockOffset = clockOffset.plus(by);
    }

    /// Counts a started action that changes a data node, a pod or the record.
    void acted() {
        actionCount++;
    }

    /// The number of [#acted] calls across all incarnations.
    int actionCount() {
        return actionCount;
    }

    private Knowledge known() {
        Knowledge present = knowledge;
        if (present == null) {
            throw new IllegalStateException(name + " has not begun");
        }
        return present;
    }

    // ------------------------------------------------------------------ lifecycle

    void begin() {
        isAlive = true;
        incarnation++;
        wakesAt = Long.MAX_VALUE;
        knowledge = new Knowledge(CoordinatorState.fresh(name + "/" + incarnation, now()));
        sim.trace().add(name, "begins", incarnation);
        int mine = incarnation;
        learnLater(mine, sim.store().record());
        learnLater(mine, sim.cluster().cachedView());
        poll(mine);
    }

    /// Kills the coordinator, which loses its in-memory state and pending actions.
    void crash() {
        if (isAlive) {
            sim.trace().add(name, "crashes");
            isAlive = false;
            isFrozen = false;
            deferredTasks.clear();
            toApi = new Lane(sim.network(), name, Sim.API);
            fromApi = new Lane(sim.network(), Sim.API, name);
        }
    }

    void freeze() {
        isFrozen = isAlive;
    }

    void thaw() {
        isFrozen = false;
        List<Runnable> tasks = List.copyOf(deferredTasks);
        deferredTasks.clear();
        tasks.forEach(Runnable::run);
    }

    /// Runs `work` if that incarnation is still alive, deferring it while the process is frozen.
    void runAs(int ofIncarnation, Runnable work) {
        if (!isAlive || ofIncarnation != incarnation) {
            return;
        }
        if (isFrozen) {
            deferredTasks.add(() -> runAs(ofIncarnation, work));
            return;
        }
        work.run();
    }

    int incarnation() {
        return incarnation;
    }

    // ------------------------------------------------------------------ observation

    void learnLater(int mine, SetRecord record) {
        fromApi.send(() -> runAs(mine, () -> learn(record)));
    }

    void learnLater(int mine, Cluster.View view) {
        fromApi.send(() -> runAs(mine, () -> learn(view)));
    }

    void learn(String node, TrialSave trial) {
        known().trialSaves.put(node, trial);
        scheduleStep();
    }

    void learn(SetRecord record) {
        Knowledge known = known();
        known.record = Optional.of(
                known.record.map(before -> Store.newer(before, record)).orElse(record));
        scheduleStep();
    }

    private void learn(Cluster.View view) {
        Knowledge known = known();
        known.view = Optional.of(view);
        if (!known.endpoint.map(MasterEndpoint::node).equals(view.masterEndpoint())) {
            known.endpoint = view.masterEndpoint().map(node -> new MasterEndpoint(node, now()));
        }
        known.seen
                .keySet()
                .retainAll(view.pods().stream().map(Cluster.PodView::name).toList());
        for (Cluster.PodView pod : view.pods()) {
            PodObservations before = known.seen.get(pod.name());
            if (before == null || !before.isOf(pod)) {
                known.seen.put(pod.name(), new PodObservations(pod, now()));
                known.hands.ask(pod.name());
            } else {
                before.learn(pod, now());
            }
        }
        scheduleStep();
    }

    /// Polls a data node immediately, because it has signalled a change.
    void nudge(String node) {
        runAs(incarnation, () -> {
            known().announced.put(node, now());
            known().hands.ask(node);
        });
    }

    void learn(String node, String host, Observation<NodeStatus> fact, Optional<RejectedCommand> refusal) {
        seenAt(node, host, seen -> {
            Instant announcedAt = known().announced.get(node);
            boolean wasAnnounced = announcedAt != null && !fact.at().isBefore(announcedAt);
            if (wasAnnounced) {
                known().announced.remove(node);
            }
            // As in production, a status that repeats the last one causes no step unless it was announced.
            if (wasAnnounced
                    || refusal.isPresent()
                    || known().record.flatMap(SetRecord::attempt).isPresent()
                    || seen.isChangedBy(fact)) {
                scheduleStep();
            }
            seen.learn(fact);
            refusal.ifPresent(seen::learn);
        });
    }

    private void seenAt(String node, String host, Consumer<PodObservations> learning) {
        PodObservations seen = known().seen.get(node);
        if (seen != null && seen.pod().host().equals(host)) {
            learning.accept(seen);
        }
    }

    Optional<Cluster.PodView> pod(String node) {
        return Optional.ofNullable(known().seen.get(node)).map(PodObservations::pod);
    }

    private void poll(int mine) {
        runAs(mine, () -> known().seen.keySet().forEach(known().hands::ask));
        if (isAlive && mine == incarnation) {
            long period = sim.settings().detectionMillis() * VirtualTime.MS / 4;
            sim.time().after(period, () -> poll(mine));
        }
    }

    // ------------------------------------------------------------------ deciding

    /// Schedules one state machine step for all observations made at this instant.
    void scheduleStep() {
        if (!isStepScheduled) {
            isStepScheduled = true;
            int mine = incarnation;
            sim.time().after(0, () -> {
                isStepScheduled = false;
                runAs(mine, this::runStep);
            });
        }
    }

    private void runStep() {
        Knowledge known = known();
        if (known.record.isEmpty() || known.view.isEmpty()) {
            return;
        }
        SetRecord record = known.record.get();
        ObservedSet observed = new ObservedSet(
                        known.seen.values().stream()
                                .map(seen -> seen.observed(record))
                                .toList(),
                        known.endpoint)
                .with(new StopFacts(
                        known.trialSaves,
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        known.view.get().changes()));
        ClusterView seenNow = sim.mutation()
                .seen(StandIn.applyTo(
                        new ClusterView(record, observed, known.view.get().intent(), now())));
        FailoverStep step = sim.mutation().decided(FailoverMachine.step(seenNow, known.memory), seenNow);
        sim.rules().decided(step);
        known.memory = step.memory();
        if (!step.phaseReason().equals(lastReason)) {
            lastReason = step.phaseReason();
            sim.trace().add(name, "thinks", step.phase().word() + ":", lastReason);
        }
        Instant next = seenNow.now().plus(Deadlines.RESYNC_INTERVAL);
        for (Action action : step.actions()) {
            Instant due = next;
            if (action instanceof Action.WaitUntil wait) {
                due = wait.at();
            } else if (!(action instanceof Action.DeferStop)) {
                known.hands.take(sim.mutation().done(action, sim.intent()));
                if (!(action instanceof Action.Emit)) {
                    due = seenNow.now().plus(Deadlines.COMMAND_RETRY);
                }
            }
            next = due.isBefore(next) ? due : next;
        }
        wakeAt(next);
    }

    /// Replaces the timer. As in production, time alone causes no other step, so a missing timer delays the set.
    private void wakeAt(Instant at) {
        dueAt = sim.time().now() + Math.max(0, Duration.between(now(), at).toNanos());
        armTimer();
    }

    private void armTimer() {
        if (dueAt < wakesAt) {
            long nanos = dueAt;
            int mine = incarnation;
            wakesAt = nanos;
            sim.time().at(nanos, () -> runAs(mine, () -> timerFired(nanos)));
        }
    }

    private void timerFired(long nanos) {
        if (nanos == wakesAt) {
            wakesAt = Long.MAX_VALUE;
            if (dueAt <= sim.time().now()) {
                scheduleStep();
            } else {
                armTimer();
            }
        }
    }
}
