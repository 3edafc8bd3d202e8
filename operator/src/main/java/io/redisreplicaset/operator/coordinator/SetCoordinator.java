package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverMachine;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.ObservedChanges;
import io.redisreplicaset.operator.topology.plan.ObservedChanges.LastSeen;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the failover loop for one replica set, both in Kubernetes and in local mode.
///
/// Only one thread at a time may call [#reconcile]; the other methods are thread-safe. A standby calls [#observe]
/// instead. State kept between calls is only an optimization, and is not needed for safety.
public final class SetCoordinator implements AutoCloseable {
    /// The longest wait that the failover loop sleeps through itself. For a longer one it requeues the reconcile.
    private static final Duration SHORT_WAIT = Duration.ofMillis(100);

    /// The maximum time in the loop before returning to the caller for its other work. Longer than any failover
    /// attempt.
    private static final Duration MAX_RECONCILE_TIME = Duration.ofSeconds(15);

    /// The interval of the periodic reconcile when no event arrives.
    private static final Duration RESYNC_INTERVAL = Duration.ofSeconds(60);

    /// How long the first reconcile waits for the nodes' first replies. Without them every node would be reported as
    /// down.
    private static final Duration FIRST_ANSWERS = Deadlines.COMMAND.multipliedBy(2);

    private static final Duration FIRST_ANSWERS_POLL = Duration.ofMillis(10);

    private static final Duration DRAIN_POLL = Duration.ofMillis(10);

private static final Logger LOG = LoggerFactory.getLogger(SetCoordinator.class);

    private final SetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wake;
    private final WakeupSignal wakeup = new WakeupSignal();

    /// Held by the thread that steps the failover machine. It guards the mutable fields that are not volatile.
    private final ReentrantLock stepping = new ReentrantLock();

    private final NodeLinks links;
    private final ViewBuilder setView;
    private final ActionRunner actions;
    private final EventDeduplicator events;
    private final FailoverStopwatch stopwatch;
    private CoordinatorState memory;
    private SetRecord record;
    private final Map<String, LastSeen> lastSeen = new HashMap<>();
    private @Nullable SetIntent lastIntent;
    private volatile @Nullable ClusterView lastView;
    private List<String> reportedFailures = List.of();
    private boolean hasObserved;
    private boolean ranUrgentSteps;
    private volatile boolean isReconciling;
    private volatile boolean isDraining;
    private volatile boolean isClosed;

    /// @param id unique among all processes that ever coordinate this replica set
    /// @param wake requests a reconcile if none is running; called from any thread
    public SetCoordinator(String id, SetRuntime runtime, InstantSource clock, Runnable wake) {
        this(id, runtime, clock, wake, ActionRunner.ofThreads(runtime));
    }

    /// @param executor runs the actions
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

    /// Returns the last view, updated with the nodes' latest replies, for read-only callers. Does no I/O and never
    /// blocks. Empty before the first reconcile.
    public Optional<ClusterView> latestView() {
        return Optional.ofNullable(lastView).map(view -> {
            List<ObservedNode> nodes = view.observed().nodes().stream()
                    .map(node -> node.withStatus(links.status(node.name())))
                    .toList();
            ObservedSet observed = new ObservedSet(nodes, view.observed().endpoint());
            return new ClusterView(view.record(), observed, view.intent(), clock.instant());
        });
    }

    /// Runs the failover state machine until further progress needs a long wait.
    ///
    /// @return the latest time for the next call
    /// @throws RuntimeException if the persisted record cannot be read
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
        // Request another reconcile if a change arrived meanwhile. Not after an exception, where it would cut the
        // caller's backoff short.
        if (wakeup.isPending()) {
            wake.run();
        }
        return next;
    }

    /// The result of a standby operator's read-only check.
    ///
    /// @param next the latest time for the next check
    public record Observation(Urgency urgency, Instant next) {}

    /// Evaluates the replica set as [#reconcile] would, but writes nothing and emits no Events. Keeps the node
    /// connections and in-memory state current, so that a later [#reconcile] can act immediately.
    ///
    /// @throws RuntimeException if the persisted record cannot be read
    public Observation observe() throws InterruptedException {
        stepping.lockInterruptibly();
        try {
            readRecord();
            ClusterView view = buildView(_ -> {});
            FailoverStep step = dryRun(view);
            Instant next = waits(step).min(Instant::compareTo).orElse(view.now().plus(RESYNC_INTERVAL));
            return new Observation(Urgency.of(view, step), next);
        } finally {
            stepping.unlock();
        }
    }

    /// Runs a due failover while the reconcile thread is blocked on other requests. Returns immediately if that thread
    /// is running the state machine. Re-reads the persisted record only if there is work.
    ///
    /// @throws RuntimeException if the record cannot be read or written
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

    /// Computes the next failover step without executing it. If the step would end an election, its in-memory state
    /// is discarded, because that state assumes an outcome that has not happened.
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
        Instant waitEnds = clock.instant().plus(FIRST_ANSWERS);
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
            memory = step.memory();
            Optional<Instant> next = execute(view, step);
            Instant now = clock.instant();
            Instant nextReconcile = next.orElse(now.plus(RESYNC_INTERVAL));
            boolean isBusy = !actions.isIdle() || record.attempt().isPresent();
            boolean isSoon = !nextReconcile.isAfter(now.plus(SHORT_WAIT));
            // Leave the loop to publish a new action failure in the status. Retries could otherwise delay that until
            // the deadline.
            boolean isReportDue =
                    record.attempt().isEmpty() && !reportedFailures.containsAll(actions.failuresOf(step.actions()));
            if (now.isAfter(deadline) || isReportDue || !(isBusy || isSoon || wakeup.isPending())) {
                reportedFailures = actions.failuresOf(step.actions());
                runtime.actionsFailed(reportedFailures);
                ClusterView finalView = view.with(record);
                if (advanceChanges(finalView)) {
                    runtime.report(finalView, step);
                }
                return nextReconcile;
            }
            boolean _ = wakeup.await(Duration.between(now, nextReconcile.isAfter(now) ? nextReconcile : now));
        }
        return clock.instant().plus(RESYNC_INTERVAL);
    }

    /// Runs the non-failover changes without the lock, because their requests may hang.
    ///
    /// @return false if [#runUrgentSteps] ran in the meantime: the view is then stale, and another reconcile
    ///     follows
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
        // Read the desired state before the pod list. Otherwise a rolling update that is unblocked between the two
        // reads would proceed on a stale list.
        SetIntent intent = runtime.intent();
        var nodes = runtime.nodes();
        links.sync(nodes);
        Instant now = clock.instant();
        ObservedSet observed = setView.build(nodes, runtime.masterEndpoint(), record, now);
        ClusterView view = new ClusterView(record, observed.on(runtime.hosts()), intent, now);
        lastView = view;
        emitChanges(view, emit);
        return view;
    }

    private void emitChanges(ClusterView view, Consumer<Action.Emit> emit) {
        ObservedChanges.ofNodes(lastSeen, view).forEach(emit);
        for (ObservedNode node : view.observed().nodes()) {
            node.status().known().ifPresent(known -> lastSeen.put(node.name(), new LastSeen(known, node.deleting())));
        }
        // Keep the last status of a missing but desired node, to compare it when the node is re-created.
        lastSeen.keySet()
                .removeIf(name ->
                        !view.intent().wants(name) && view.observed().node(name).isEmpty());
        SetIntent then = lastIntent;
        if (then != null) {
            ObservedChanges.ofScale(then, view.intent()).forEach(emit);
        }
        lastIntent = view.intent();
    }

    /// @return when the next step is due at the latest
    private Optional<Instant> execute(ClusterView view, FailoverStep step) {
        List<Action.Emit> candidateEvents = new ArrayList<>(ObservedChanges.statesOfNodes(view));
        for (Action action : step.actions()) {
            switch (action) {
                case Action.SaveRecord _, Action.WaitUntil _ -> {}
                case Action.Emit emit -> candidateEvents.add(emit);
                case Action.Fence _,
                        Action.Promote _,
                        Action.Follow _,
                        Action.Pause _,
                        Action.Expect _,
                        Action.Peers _,
                        Action.PollStatus _,
                        Action.Label _,
                        Action.RouteClients _,
                        Action.CreateNode _,
                        Action.DeleteNode _ -> actions.begin(action);
            }
        }
        events.fresh(candidateEvents).forEach(runtime::emit);
        // Persist the failover state last: that write blocks this thread, while the actions above run in parallel.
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

    /// Starts no further change of master or voters, but finishes one that is under way. Another operator process
    /// cannot use this one's votes, so an abandoned change would leave the master fenced for seconds.
    public void drain() {
        isDraining = true;
        wakeup.wake();
    }

/// After [#drain], waits until the change under way and its requests have ended, or the deadline has passed.
public void awaitDrained(Instant deadline) throws InterruptedException { while (!isClosed && clock.instant().isBefore(deadline)) {
if (stepping.tryLock()) { try { if (isDrained() && actions.isIdle()) { return; } } finally { stepping.unlock(); } }
Thread.sleep(DRAIN_POLL); } }

private boolean isDrained() { return isDraining && record.attempt().filter(memory::owns).isEmpty(); }

    /// Callable from any thread. Stops the loop immediately, even during a failover: it is safe to stop after any step.
    @Override
    public void close() {
        isClosed = true;
        links.close();
        wakeup.wake();
    }
}
