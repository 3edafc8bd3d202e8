package io.redisreplicaset.operator.shardcoordinator;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.clusterimport.ApprovalProgress;
import io.redisreplicaset.operator.clusterimport.ImportPlan;
import io.redisreplicaset.operator.clusterimport.ImportPlanner;
import io.redisreplicaset.operator.clusterimport.ImportShard;
import io.redisreplicaset.operator.clusterimport.ImportView;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.sharding.ShardingStep;
import io.redisreplicaset.operator.sharding.SlotLayout;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.source.SourceOrigin;
import io.redisreplicaset.operator.source.SourceStatusReport;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Carries out what [ImportPlanner] decides for one sharded set. Like its coordinator, it never waits for a node.
final class ClusterImport implements AutoCloseable {
    /// How long an order may take to show in a master's status before it is sent again.
    private static final Duration RESEND_AFTER = Duration.ofSeconds(1);

    private static final Set<SourceState> NEED_USER =
            Set.of(SourceState.DIVERGED, SourceState.DETACHED, SourceState.SOURCE_CLOSED, SourceState.YIELDED);

    private record Sent(List<String> words, Instant at) {}

    private final ShardedSetRuntime runtime;
    private final Runnable wake;
    private final SourceSurveys surveys;
    private final SourceSecrets secrets;
    private final Map<Integer, Sent> lastSent = new HashMap<>();

    /// The value of `replace-data` to which [#approvalProgress] belongs.
    private Optional<String> approval = Optional.empty();

    private ApprovalProgress approvalProgress = ApprovalProgress.begin(Instant.EPOCH);

    /// Whether the shards recognise a closure that names this set, as of the last reconcile in which one reported.
    private boolean namesClosure;

    ClusterImport(ShardedSetRuntime runtime, Runnable wake) {
        this.runtime = runtime;
        this.wake = wake;
        this.surveys = new SourceSurveys(wake);
        this.secrets = new SourceSecrets(runtime);
    }

    /// Gives each shard the slots of the master that it imports from, as the result of the first round.
    static ShardingIntent withSourceLayout(ShardingIntent intent, RedisShardedSet resource) {
        List<SlotRanges> slots = stored(resource).masters().stream()
                .map(master -> SlotRanges.parse(master.slots()))
                .toList();
        return slots.isEmpty()
                ? intent
                : new ShardingIntent(intent.shards(), SlotLayout.of(slots), intent.migrations())
                        .suspend("the import from spec.source ends");
    }

    private ReplyBudget replyBudget() {
        return ReplyBudget.ofNamespace(
                Objects.toString(runtime.resource().getMetadata().getNamespace(), ""));
    }

    private static ClusterSourceStatus stored(RedisShardedSet resource) {
        return Objects.requireNonNullElse(resource.getStatus().source(), ClusterSourceStatus.EMPTY);
    }

    /// Returns empty if the set takes part in no import.
    Optional<ImportPlan> plan(ShardedSetSnapshot set) {
        ClusterSourceStatus stored = stored(set.resource());
        SourceSpec spec = set.resource().getSpec().source();
        if (spec == null && stored.masters().isEmpty() && stored.state() != SourceState.YIELDED && !hasYielded(set)) {
            return Optional.empty();
        }
        secrets.expire(stored.state() == SourceState.FOLLOWING, set.view().now());
        Map<String, String> annotations = Annotations.of(set.resource());
        Map<Integer, ImportShard> shards = new HashMap<>();
        set.shards().forEach(shard -> observe(set, shard).ifPresent(seen -> shards.put(shard.index(), seen)));
        if (!shards.isEmpty()) {
            namesClosure = shards.values().stream()
                    .allMatch(shard -> shard.report().record().isKept());
        }
        DesiredSource desired = DesiredSource.of(spec, annotations, source -> access(set, source));
        if (!desired.replaceData().equals(approval)) {
            approval = desired.replaceData();
            approvalProgress = ApprovalProgress.begin(set.view().now());
        }
        return Optional.of(ImportPlanner.plan(new ImportView(
                desired,
                stored,
                Optional.ofNullable(set.resource().getStatus().origin()),
                desired.source().flatMap(source -> surveys.latest(source.access())),
                shards,
                set.view().shardsToRun().stream()
                        .filter(index -> !shards.containsKey(index))
                        .toList(),
                slots(set),
                approvalProgress,
                master -> spec != null
                                && access(set, spec.at(master), runtime.importerId())
                                        instanceof SourceAccess.Known known
                        ? known.token()
                        : "",
                set.view().names(),
                set.view().now())));
    }

    private SourceAccess access(ShardedSetSnapshot set, SourceSpec source) {
        return access(set, source, runtime.importerId().filter(_ -> namesClosure));
    }

    private SourceAccess access(ShardedSetSnapshot set, SourceSpec source, Optional<String> id) {
        ObjectMeta metadata = set.resource().getMetadata();
        return secrets.access(source).onBehalfOf(metadata.getNamespace(), metadata.getName(), id);
    }

    private static boolean hasYielded(ShardedSetSnapshot set) {
        return set.shards().stream()
                .flatMap(shard -> shard.master().stream())
                .map(master -> master.status().source())
                .anyMatch(report -> report.stage() == SourceReport.Stage.YIELDED && report.isSettled());
    }

    private static Optional<ImportShard> observe(ShardedSetSnapshot set, RuntimeShard shard) {
        SourceStatus status = shard.resource().getStatus().source();
        SourceState state = status == null ? null : status.state();
        SourceMemory memory = SourceMemory.of(shard.resource().getStatus());
        return shard.master()
                .flatMap(master -> set.report(shard)
                        .map(report -> new ImportShard(
                                memory.withoutEarlierCutover(master.status().source()),
                                state == SourceState.HOLDS_DATA
                                        || (state == SourceState.DIVERGED
                                                && !master.status()
                                                        .source()
                                                        .stage()
                                                        .hasCopy()),
                                report.populated(),
                                master.status().awaitsSave())));
    }

    private static ImportView.Slots slots(ShardedSetSnapshot set) {
        ShardingState state = set.view().state();
        // The user may shut the source down once the import is over, so its keys must be on disk by then.
        if (set.servedSlots() == SlotRanges.SLOT_COUNT && set.reports().allMatch(ShardReport::isSaved)) {
            return ImportView.Slots.SERVED;
        }
        if (state.layout().isAssigned()
                || set.reports().anyMatch(report -> report.record().layout().isAssigned())) {
            return ImportView.Slots.ASSIGNED;
        }
        return state.term() > 0 ? ImportView.Slots.ASSIGNING : ImportView.Slots.UNASSIGNED;
    }

    /// Returns the step that replaces the sharding machine's while the shards must not get their slots.
    static Optional<ShardingStep> hold(ImportPlan plan) {
        var activity = NEED_USER.contains(plan.state()) ? ShardingStep.Activity.BLOCKED : ShardingStep.Activity.WAITING;
        return plan.mayAssign() ? Optional.empty() : Optional.of(new ShardingStep(List.of(), activity, plan.message()));
    }

    /// Acts on a plan whose status has been stored.
    void execute(ShardedSetSnapshot set, ImportPlan plan) {
        Instant now = set.view().now();
        SourceSpec spec = set.resource().getSpec().source();
        if (spec != null && access(set, spec) instanceof SourceAccess.Known access) {
            plan.survey()
                    .ifPresent(
                            kind -> surveys.refresh(kind, access, plan.status().masters(), replyBudget(), now));
        }
        for (RuntimeShard shard : set.shards()) {
            Optional.ofNullable(plan.orders().get(shard.index())).ifPresent(words -> send(shard, words, now));
        }
        approvalProgress = approvalProgress.after(plan, now);
        if (plan.state() != stored(set.resource()).state()) {
            SourceStatusReport.event(stored(set.resource()).state(), plan.state(), plan.message())
                    .ifPresent(runtime::emit);
        }
        SourceOrigin.newlyLeftBehind(
                        Optional.ofNullable(set.resource().getStatus().origin()), plan.origin())
                .ifPresent(runtime::emit);
        if (!plan.status().equals(stored(set.resource()))) {
            wake.run();
        }
        plan.withdrawal().ifPresent(withdrawal -> {
            withdrawal.event().ifPresent(runtime::emit);
            runtime.removeAnnotation(set.resource(), withdrawal.annotation());
            wake.run();
        });
    }

    private void send(RuntimeShard shard, List<String> words, Instant now) {
        Sent last = lastSent.get(shard.index());
        if (last != null && last.words.equals(words) && now.isBefore(last.at.plus(RESEND_AFTER))) {
            return;
        }
        lastSent.put(shard.index(), new Sent(words, now));
        RuntimeShard.LiveNode master = shard.master().orElseThrow();
        SetRuntime owner = shard.monitor().orElseThrow().runtime();
        Thread.ofVirtual().name("source-order").start(() -> {
            try {
                SourceSync.call(
                        owner,
                        master.observed().name(),
                        master.address(),
                        master.status().epoch(),
                        _ -> words);
            } catch (IOException unreachable) {
                // As after a refusal, the master's status shows what is still to be done.
            }
        });
    }

    @Override
    public void close() {
        surveys.interrupt();
    }
}
