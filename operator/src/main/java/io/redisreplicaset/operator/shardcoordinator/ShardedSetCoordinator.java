package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.backup.RestoreReport;
import io.redisreplicaset.operator.clusterimport.ImportPlan;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.sharding.ShardLoss;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingMachine;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.sharding.ShardingStep;
import io.redisreplicaset.operator.sharding.ShardingView;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Assigns and migrates the slots of one sharded set, whether its data nodes are pods or local processes.
///
/// Call [#reconcile] from one thread at a time: when the resource, a shard or a shard's view has changed, on `wake`,
/// and at the time that it returned. The other methods are thread-safe. Losing the state kept between calls is safe.
public final class ShardedSetCoordinator implements AutoCloseable {
    /// How long a new coordinator waits for its first information about every shard. Without this wait, a restart of
    /// the operator would report an outage and push a map without masters.
    private static final Duration FIRST_ANSWERS = Duration.ofSeconds(5);

    private static final Duration ROUND_POLL = Duration.ofMillis(100);
    private static final Duration MIGRATION_POLL = Duration.ofMillis(250);
    private static final Duration WAITING_POLL = Duration.ofSeconds(1);

    /// The minimum time between status writes that only show the progress of migrations.
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

    /// The same, while slots appear unserved. At each handover they briefly do, because the source and the target
    /// are polled at different moments.
    private static final Duration HANDOVER_INTERVAL = PROGRESS_INTERVAL.multipliedBy(2);

    private final ShardedSetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wake;
    private final SlotLinks links;
    private final ShardLifecycle lifecycle;
    private final ClusterImport clusterImport;
    private final RequestRunner requests;
    private final ShardingMachine machine = new ShardingMachine();
    private final ShardMapBuilder maps = new ShardMapBuilder();

    private long lastTerm;
    private String lastMalformedState = "";
    private Instant firstAnswersDeadline;
    private Instant statusCurrentAt = Instant.MIN;
    private volatile @Nullable ShardingView lastView;

    /// @param wake schedules a reconcile; called from any thread, also during a reconcile
    public ShardedSetCoordinator(ShardedSetRuntime runtime, InstantSource clock, Runnable wake) {
        this(
                runtime,
                clock,
                wake,
                SocketSlotChannel::new,
                task -> Thread.ofVirtual().name("slots").start(task));
    }

    ShardedSetCoordinator(
            ShardedSetRuntime runtime,
            InstantSource clock,
            Runnable wake,
            SlotChannel.Factory channels,
            Executor executor) {
        this.runtime = runtime;
        this.clock = clock;
        this.wake = wake;
        this.links = new SlotLinks(channels, executor, clock, wake);
        this.lifecycle = new ShardLifecycle(runtime, wake);
        this.clusterImport = new ClusterImport(runtime, wake);
        this.requests = new RequestRunner(runtime, wake);
        this.firstAnswersDeadline = clock.instant().plus(FIRST_ANSWERS);
    }

    /// The input of the last decision, with the masters' reports; empty before the first.
    public Optional<ShardingView> latestView() {
        return Optional.ofNullable(lastView);
    }

    /// Takes one step. It may wait for the runtime, but never for a data node.
    ///
    /// @return the time by which this method must be called again
    /// @throws RuntimeException if the status cannot be read or written
    public Instant reconcile() {
        RedisShardedSet resource = runtime.resource();
        List<RuntimeShard> shards = runtime.shards();
        Instant now = clock.instant();
        ShardingState state = readState(resource.getStatus().slotState());
        if (state.term() < lastTerm) {
            // The status was lost or restored. Only reports that are newer than this reading can show how far.
            links.clear();
            firstAnswersDeadline = now.plus(FIRST_ANSWERS);
        }
        lastTerm = state.term();
        links.sync(shards);
        if (now.isBefore(firstAnswersDeadline) && !hasFirstAnswers(shards)) {
            links.send(Optional.empty(), Map.of());
            return firstAnswersDeadline;
        }
        firstAnswersDeadline = Instant.MIN;
        return advance(new ShardedSetSnapshot(
                resource, state, shards, links.masterReplies(), links::crossSlotRequests, runtime::intent, now));
    }

    /// Treats a malformed state as a lost one, which a round rebuilds from the shards' records.
    private ShardingState readState(String text) {
        try {
            return ShardingState.parse(text);
        } catch (IllegalArgumentException malformed) {
            if (!text.equals(lastMalformedState)) {
                runtime.emit(Action.emit(
                        Reason.RECONCILE_FAILED,
                        "status.slotState is malformed, and is rebuilt from the shards: " + malformed.getMessage()));
            }
            lastMalformedState = text;
            return ShardingState.EMPTY;
        }
    }

    private boolean hasFirstAnswers(List<RuntimeShard> shards) {
        return links.wereAllPolled()
                && shards.stream().allMatch(shard -> shard.monitor().isPresent());
    }

    private Instant advance(ShardedSetSnapshot set) {
        lastView = set.view();
        Optional<ImportPlan> importing = clusterImport.plan(set);
        ShardingStep step = set.isPaused()
                ? new ShardingStep(List.of(), ShardingStep.Activity.SUSPENDED, "")
                : set.restore()
                        .conflict()
                        .map(why -> new ShardingStep(List.of(), ShardingStep.Activity.BLOCKED, why))
                        .or(() -> importing.flatMap(ClusterImport::hold))
                        .or(new SurplusShards(set)::removal)
                        .orElseGet(() -> machine.step(set.view()));
        Map<Integer, List<String>> commands = new HashMap<>();
        Optional<ShardingAction.Save> save = Optional.empty();
        for (ShardingAction action : step.actions()) {
            switch (action) {
                case ShardingAction.Send(int shard, List<String> words) -> commands.putIfAbsent(shard, words);
                case ShardingAction.Save wanted -> save = Optional.of(wanted);
                case ShardingAction.Emit event -> emit(event);
                case ShardingAction.Delete _ -> {}
            }
        }
        // Start the requests to the data nodes first, because the runtime's writes block.
        Optional<ShardMapBuilder.Encoded> map =
                set.isPaused() ? Optional.empty() : maps.build(set, runtime.linkPasswords());
        Instant now = set.view().now();
        Instant next = links.schedulePolls(pollInterval(set, step), set.awaitsSecondShard(), now);
        links.send(map, commands);
        // A new coordinator leaves the stored obstacles until it knows whether its own requests fail.
        boolean keepsObstacles = statusCurrentAt.equals(Instant.MIN)
                && save.isEmpty()
                && set.resource().getStatus().holds(ConditionType.OBSTRUCTED)
                && links.isAnyFirstChangePending();

        List<Obstacle> failures = new ArrayList<>(lifecycle.reconcile(set, step));
        failures.addAll(links.failures());
        failures.addAll(runtime.failures());
        RequestRules rules = new RequestRules(set, runtime.isManifestFile());
        ShardedPhase phase = ShardedPhase.of(
                        set, step, failures, map.filter(links::allHave).isPresent())
                .noting(rules.lastingRefusals())
                .noting(importing.filter(plan -> plan.state() == SourceState.YIELDED).map(ImportPlan::message).stream()
                        .toList());
        RedisShardedSetStatus status = new ShardedStatusReport(set, phase, failures, importing)
                .status(save, runtime.conditions(), runtime.archive());
        if (!keepsObstacles && !mayDefer(set, step, status) && store(set, status, save)) {
            requests.run(rules, step, status);
            importing.filter(_ -> !set.isPaused()).ifPresent(plan -> clusterImport.execute(set, plan));
        }
        Instant latest = failures.isEmpty() ? next : Collections.min(List.of(next, now.plus(ShardLifecycle.RETRY)));
        return lifecycle.nextReconcile(now, latest);
    }

    private static Duration pollInterval(ShardedSetSnapshot set, ShardingStep step) {
        if (set.isPaused()
                || set.shards().stream().allMatch(shard -> shard.master().isEmpty())) {
            return SlotLinks.RESYNC_INTERVAL;
        }
        return switch (step.activity()) {
            case BALANCED -> SlotLinks.RESYNC_INTERVAL;
            case ASSIGNING -> set.haveAllMembersReported() ? ROUND_POLL : WAITING_POLL;
            case MIGRATING -> MIGRATION_POLL;
            case WAITING, SUSPENDED, BLOCKED -> WAITING_POLL;
        };
    }

    /// Whether the status can wait for a later poll. During migrations the masters' records are authoritative, and
    /// the stored layout is only a fallback.
    private boolean mayDefer(ShardedSetSnapshot set, ShardingStep step, RedisShardedSetStatus status) {
        RedisShardedSetStatus stored = set.resource().getStatus();
        Duration interval = status.servedSlots() < SlotRanges.SLOT_COUNT ? HANDOVER_INTERVAL : PROGRESS_INTERVAL;
        return step.activity() == ShardingStep.Activity.MIGRATING
                && stored.phase() == Phase.SCALING
                && set.view().now().isBefore(statusCurrentAt.plus(interval));
    }

    /// Returns false if another writer changed the status first.
    private boolean store(ShardedSetSnapshot set, RedisShardedSetStatus status, Optional<ShardingAction.Save> save) {
        if (!status.equals(set.resource().getStatus()) && !runtime.saveStatus(set.resource(), status)) {
            wake.run();
            return false;
        }
        statusCurrentAt = set.view().now();
        RestoreReport.events(set.resource().getStatus(), status).forEach(runtime::emit);
        save.ifPresent(saved -> {
            saved.losses().forEach(this::report);
            saved.events().forEach(this::emit);
            wake.run();
        });
        return true;
    }

    private void report(ShardLoss loss) {
        DataLoss.events(loss.how(), loss.isReplicated()).forEach(runtime::emit);
    }

    private void emit(ShardingAction.Emit event) {
        Reason reason = switch (event.event()) {
            case SLOTS_ASSIGNED -> Reason.SLOTS_ASSIGNED;
            case SHARD_ADDED -> Reason.SHARD_JOINED;
            case SHARD_REMOVED -> Reason.SHARD_DELETED;
            case MIGRATION_STARTED -> Reason.MIGRATION_STARTED;
            case MIGRATION_COMPLETED -> Reason.MIGRATION_COMPLETED;
            case MIGRATION_CONFLICT -> Reason.MIGRATION_CONFLICT;
            case MIGRATION_FAILED, MIGRATION_REFUSED -> Reason.MIGRATION_FAILED;
        };
        runtime.emit(Action.emit(reason, event.message()));
    }

    /// Closes the connections. Running migrations continue, because the masters carry them out.
    @Override
    public void close() {
        links.close();
        clusterImport.close();
    }
}
