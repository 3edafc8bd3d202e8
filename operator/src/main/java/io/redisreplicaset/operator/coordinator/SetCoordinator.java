package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverMachine;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StopFacts;
import io.redisreplicaset.operator.topology.plan.ObservedChanges;
import io.redisreplicaset.operator.topology.plan.ObservedChanges.LastSeen;
import io.redisreplicaset.operator.topology.plan.StandIn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Monitors one replica set and carries out its failovers, whether the nodes are pods or local processes.
///
/// The leading operator calls [#reconcile], from one thread at a time. A standby operator calls [#observe] instead. All
/// other methods are thread-safe. Losing the state kept between calls is safe; it is only an optimization.
public final class SetCoordinator implements AutoCloseable {
    /// If the next step is due within this time, the reconcile sleeps until then. Otherwise it returns and is requeued.
    private static final Duration SHORT_WAIT = Duration.ofMillis(100);

    /// How long one reconcile may run the failover loop before it returns, so that other work gets done. With the
    /// default deadlines, any single election ends within this time.
    private static final Duration MAX_RECONCILE_TIME = Duration.ofSeconds(15);

    private static final Duration FIRST_ANSWERS_POLL = Duration.ofMillis(10);

    private static final Duration DRAIN_POLL = Duration.ofMillis(10);

    private static final Logger LOG = LoggerFactory.getLogger(SetCoordinator.class);

    private final SetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wake;
    private final WakeupSignal wakeup = new WakeupSignal();

    /// Ensures that only one thread at a time runs the failover state machine. Also guards all mutable fields that
    /// are not volatile.
    private final ReentrantLock stepping = new ReentrantLock();

    private final NodeLinks links;
    private final ViewBuilder setView;
    private final ActionRunner actions;
    private final EventDeduplicator events;
    private final FailoverStopwatch stopwatch;
    private CoordinatorState memory;
    private SetRecord record;
    private Map<String, LastSeen> lastSeen = Map.of();
    private final DisplacedCopyEvents displacedCopies = new DisplacedCopyEvents();
    private @Nullable SetIntent lastIntent;
    private volatile @Nullable ClusterView lastView;
    private List<Obstacle> reportedFailures = List.of();
    private boolean hasObserved;
    private boolean ranUrgentSteps;
    private volatile boolean isReconciling;
    private volatile boolean isDraining;
    private volatile boolean isClosed;

    /// @param id identifies this operator process; no other process may ever use it for this replica set
    /// @param wake the callback that schedules a reconcile when none is running; called from any thread
    public SetCoordinator(String id, SetRuntime runtime, InstantSource clock, Runnable wake) {
        this(id, runtime, clock, wake, ActionRunner.ofThreads(runtime));
    }

    /// @param executor runs the actions that the failover state machine decides on, such as promoting a node
    SetCoordinator(String id, SetRuntime runtime, InstantSource clock, Runnable wake, Executor executor) {
        this.runtime = runtime;
        this.clock = clock;
        this.wake = wake;
        this.links = new NodeLinks(runtime, clock, this::signalChange);
        this.setView = new ViewBuilder(links);
        this.stopwatch = new FailoverStopwatch(runtime::recordTimeline);
        this.actions = new ActionRunner(id, runtime, links, clock, this::signalChange, this::onActionSuccess, executor);
        this.events = new EventDeduplicator(clock);
        this.memory = CoordinatorState.fresh(id, clock.instant());
        this.record = SetRecord.initial("");
    }

    /// Signals an external change, such as a pod update, a spec update or a process exit.
    public void signalChange() {
        wakeup.wake();
        if (!isReconciling) {
            wake.run();
        }
    }

    private void onActionSuccess(Action action) {
        stopwatch.actionSucceeded(action, clock.instant());
    }

    /// Returns the replica set's state from the last reconcile, updated with each node's latest status, for
    /// read-only use. Does no I/O and never blocks. Empty before the first reconcile.
    public Optional<ClusterView> latestView() {
        return Optional.ofNullable(lastView).map(view -> {
            List<ObservedNode> nodes = view.observed().nodes().stream()
                    .map(node -> node.withStatus(links.status(node.name())))
                    .toList();
            ObservedSet observed = new ObservedSet(
                    nodes,
                    view.observed().endpoint(),
                    view.observed().hosts(),
                    view.observed().stopFacts());
            return new ClusterView(view.record(), observed, view.intent(), clock.instant());
        });
    }

    /// Runs the failover state machine until it has nothing more to do in the near term.
    ///
    /// @return the time by which this method must be called again
    /// @throws RuntimeException if the stored failover state cannot be read
    public Instant reconcile() throws InterruptedException {
        isReconciling = true;
        Instant next;
        stepping.lock();
        try {
            readRecord();
            next = reconcile(clock.instant().plus(MAX_RECONCILE_TIME));
        } finally {
            stepping.unlock();
            isReconciling = false;
        }
        // Request another reconcile if something changed during this one. This is deliberately outside `finally`, so
        // that the caller's retry backoff applies after an exception.
        if (wakeup.isPending()) {
            wake.run();
        }
        return next;
    }

    /// What a standby operator found when it checked a replica set without changing anything.
    ///
    /// @param next the time by which it must check again
    public record Observation(Urgency urgency, Instant next) {}

    /// Checks the replica set for a standby operator: like [#reconcile], but without writes or Events. It keeps the
    /// node connections and in-memory state current, so that [#reconcile] can act at once after a takeover.
    ///
    /// @throws RuntimeException if the stored failover state cannot be read
    public Observation observe() throws InterruptedException {
        stepping.lockInterruptibly();
        try {
            readRecord();
            ClusterView view = buildView(_ -> {});
            FailoverStep step = dryRun(view);
            Instant next = waits(step).min(Instant::compareTo).orElse(view.now().plus(Deadlines.RESYNC_INTERVAL));
            return new Observation(Urgency.of(view, step), next);
        } finally {
            stepping.unlock();
        }
    }

    /// Carries out a needed failover from another thread, in case the reconcile thread is stuck in an unrelated
    /// request. Does nothing if that thread is running the failover state machine itself. The stored failover state
    /// is reloaded only if there is work to do.
    ///
    /// @throws RuntimeException if that state cannot be read or written
    public void runUrgentSteps() throws InterruptedException {
        if (!stepping.tryLock()) {
            return;
        }
        try {
            if (!hasObserved) {
                readRecord();
            }
            ClusterView view = buildView(runtime::emit);
            if (!isDrained() && Urgency.hasWork(Urgency.urgentPart(view, dryRun(view)))) {
                readRecord();
                ranUrgentSteps = true;
                stepUrgently(clock.instant().plus(MAX_RECONCILE_TIME));
                signalChange();
            }
        } finally {
            stepping.unlock();
        }
    }

    private void stepUrgently(Instant deadline) throws InterruptedException {
        do {
            wakeup.clear();
            ClusterView view = buildView(runtime::emit);
            FailoverStep step = Urgency.urgentPart(view, decide(view));
            memory = step.memory();
            execute(view, step);
            boolean _ = wakeup.await(SHORT_WAIT);
        } while (record.attempt().isPresent() && !isClosed && clock.instant().isBefore(deadline));
    }

    private FailoverStep decide(ClusterView view) {
        return FailoverMachine.step(view, memory.withMasterSign(links.masterSign()));
    }

    /// Computes the next failover step without executing it. If the step would advance an election, the in-memory
    /// state is left unchanged, because the new state assumes that the step was executed.
    private FailoverStep dryRun(ClusterView view) {
        FailoverStep step = decide(view);
        if (view.record().attempt().isEmpty() || !Urgency.hasWork(step)) {
            memory = step.memory();
        }
        return step;
    }

    private void readRecord() throws InterruptedException {
        record = runtime.record();
        if (!hasObserved) {
            awaitFirstAnswers();
            hasObserved = true;
        }
    }

    private void awaitFirstAnswers() throws InterruptedException {
        links.sync(runtime.nodes());
        Instant waitEnds = clock.instant().plus(runtime.intent().deadlines().firstAnswers());
        while (!links.wereAllPolled() && clock.instant().isBefore(waitEnds)) {
            boolean _ = wakeup.await(FIRST_ANSWERS_POLL);
        }
    }

    private Instant reconcile(Instant deadline) throws InterruptedException {
        while (!isClosed) {
            wakeup.clear();
            if (isDrained()) {
                break;
            }
            ClusterView view = buildView(runtime::emit);
            FailoverStep step = decide(view);
            if (step.phase() == Phase.BLOCKED && refreshRecord()) {
                if (view.now().isAfter(deadline)) {
                    return view.now();
                }
                continue;
            }
            memory = step.memory();
            Optional<Instant> next = execute(view, step);
            Instant now = clock.instant();
            Instant nextReconcile = next.orElse(now.plus(Deadlines.RESYNC_INTERVAL));
            boolean isBusy = !actions.isIdle() || record.attempt().isPresent();
            boolean isSoon = !nextReconcile.isAfter(now.plus(SHORT_WAIT));
            // If an action has newly failed, leave the loop so that the status shows the error now. Otherwise retries
            // could hide it until the loop times out.
            boolean isReportDue =
                    record.attempt().isEmpty() && !reportedFailures.containsAll(actions.failuresOf(step.actions()));
            if (now.isAfter(deadline) || isReportDue || !(isBusy || isSoon || wakeup.isPending())) {
                reportedFailures = actions.failuresOf(step.actions());
                runtime.actionsFailed(Stream.concat(
                                reportedFailures.stream(),
                                step.haltedStops().stream().map(why -> new Obstacle(Obstacle.Cause.DATA_AT_RISK, why)))
                        .toList());
                ClusterView finalView = view.with(record);
                if (advanceChanges(finalView)) {
                    runtime.report(finalView, step);
                }
                return nextReconcile;
            }
            boolean _ = wakeup.await(Duration.between(now, nextReconcile.isAfter(now) ? nextReconcile : now));
        }
        return clock.instant().plus(Deadlines.RESYNC_INTERVAL);
    }

    /// Reads the record again, and returns whether it has changed. A record that is older than the data nodes' answers
    /// makes another operator's election look like a blocked set, or like a lost status.
    private boolean refreshRecord() {
        String known = record.version();
        record = runtime.record();
        return !record.version().equals(known);
    }

    /// Does the work that is unrelated to failover, such as configuration changes. Releases the lock meanwhile, so
    /// that a hanging request cannot block a failover.
    ///
    /// @return false if [#runUrgentSteps] ran meanwhile, which makes `view` stale and triggers another reconcile
    private boolean advanceChanges(ClusterView view) {
        ranUrgentSteps = false;
        stepping.unlock();
        try {
            runtime.advanceChanges(view);
        } finally {
            stepping.lock();
        }
        return !ranUrgentSteps;
    }

    private ClusterView buildView(Consumer<Action.Emit> emit) {
        // Read the desired state first, so that the pod list is at least as recent. Otherwise a rolling update that was
        // just allowed to continue could act on an outdated pod list.
        SetIntent intent = runtime.intent();
        var nodes = runtime.nodes();
        links.sync(nodes);
        Instant now = clock.instant();
        ObservedSet observed = setView.build(nodes, runtime.masterEndpoint(), runtime.wasRouted(), record, now);
        StopFacts stopFacts = runtime.stopFacts().with(links.trialSaves());
        ClusterView view = StandIn.applyTo(
                new ClusterView(record, observed.on(runtime.hosts()).with(stopFacts), intent, now));
        lastView = view;
        runtime.viewChanged();
        emitChanges(view, emit);
        return view;
    }

    private void emitChanges(ClusterView view, Consumer<Action.Emit> emit) {
        ObservedChanges.ofNodes(lastSeen, view).forEach(emit);
        for (ObservedNode node : view.observed().nodes()) {
            node.status().known().ifPresent(known -> {
                LastSeen before = lastSeen.get(node.name());
                if (before != null) {
                    ReplicationEvents.between(before.status(), known, node.name(), view.observed())
                            .forEach(emit);
                }
                displacedCopies
                        .observe(
                                node.name(),
                                known.replication().displaced(),
                                view.record().lastDataLoss())
                        .forEach(emit);
            });
        }
        lastSeen = ObservedChanges.remember(lastSeen, view);
        SetIntent then = lastIntent;
        if (then != null) {
            ObservedChanges.ofScale(then, view.intent()).forEach(emit);
        }
        lastIntent = view.intent();
    }

    /// Starts the actions of one step of the failover state machine.
    ///
    /// @return the time by which the state machine must run again
    private Optional<Instant> execute(ClusterView view, FailoverStep step) {
        List<Action.Emit> candidateEvents = new ArrayList<>(ObservedChanges.statesOfNodes(view));
        for (Action action : step.actions()) {
            switch (action) {
                case Action.SaveRecord _, Action.DeferStop _, Action.WaitUntil _ -> {}
                case Action.Emit emit -> candidateEvents.add(emit);
                case Action.NodeRequest _, Action.PlatformRequest _ -> actions.begin(action);
            }
        }
        events.fresh(candidateEvents).forEach(runtime::emit);
        // Write the failover state to the status last, because that call blocks. The actions started above keep running
        // meanwhile.
        for (Action action : step.actions()) {
            if (action instanceof Action.SaveRecord save) {
                save(save, step, view.now());
                wakeup.wake();
            }
        }
        Stream<Instant> own = Stream.concat(actions.nextAwake().stream(), events.nextEmission().stream());
        return Stream.concat(waits(step), own).min(Instant::compareTo);
    }

    private static Stream<Instant> waits(FailoverStep step) {
        return step.actions().stream()
                .filter(Action.WaitUntil.class::isInstance)
                .map(action -> ((Action.WaitUntil) action).at());
    }

    private void save(Action.SaveRecord save, FailoverStep step, Instant decidedAt) {
        Instant begun = clock.instant();
        Optional<SetRecord> stored = runtime.save(save.expectedVersion(), save.record(), step);
        long millis = Duration.between(begun, clock.instant()).toMillis();
        LOG.debug("{}: saving \"{}\" took {} ms", runtime.logName(), step.phaseReason(), millis);
        if (stored.isPresent()) {
            SetRecord before = record;
            record = stored.get();
            save.events().forEach(runtime::emit);
            stopwatch.stored(before, save, step.actions(), decidedAt, clock.instant());
        } else {
            // Another writer changed the status first: reload the failover state, and decide again in the next step.
            record = runtime.record();
        }
    }

    /// Prepares for operator shutdown: finishes the election in progress, but starts no new one. Another operator
    /// cannot reuse the votes collected here, so an abandoned election would block writes for seconds.
    public void drain() {
        isDraining = true;
        wakeup.wake();
    }

    /// Waits until the election in progress and its requests have ended, or until the deadline. Call it at shutdown,
    /// after [#drain].
    public void awaitDrained(Instant deadline) throws InterruptedException {
        while (!isClosed && clock.instant().isBefore(deadline)) {
            if (stepping.tryLock()) {
                try {
                    if (isDrained() && actions.isIdle()) {
                        return;
                    }
                } finally {
                    stepping.unlock();
                }
            }
            Thread.sleep(DRAIN_POLL);
        }
    }

    private boolean isDrained() {
        return isDraining && record.attempt().filter(memory::owns).isEmpty();
    }

    /// Callable from any thread. Stops the loop immediately, even during a failover: it is safe to stop after any step.
    @Override
    public void close() {
        isClosed = true;
        links.close();
        wakeup.wake();
    }
}
