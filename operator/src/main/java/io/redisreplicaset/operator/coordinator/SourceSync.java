package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SavedCutover;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceEvents;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.source.SourceOrigin;
import io.redisreplicaset.operator.source.SourcePlan;
import io.redisreplicaset.operator.source.SourcePlanner;
import io.redisreplicaset.operator.source.SourceStatusReport;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Controls the master's replication from an external Redis server, as [SourcePlanner] decides.
///
/// It shares the reconcile thread with failovers and must not delay them. So each call sends at most one command, and
/// only to a responsive master. The next call follows when the master's status changes.
public final class SourceSync {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final SetRuntime runtime;
    private final InstantSource clock;
    private final SourceEvents events = new SourceEvents();
    private Optional<Backoff> backoff = Optional.empty();
    private Optional<String> sentApproval = Optional.empty();

    /// A command to the master that is not sent again before `retryAt`.
    ///
    /// @param why the master's error; empty if the command may have taken effect
    private record Backoff(SourcePlan plan, String why, Instant retryAt) {}

    /// The changes that the caller must make to the RedisReplicaSet resource.
    ///
    /// @param describe writes the state of the import from the external server into a status
    /// @param usedUp the annotation of a completed user request. Remove it only after writing the status, because
    ///     clients read the status as soon as it is gone
    public record Result(UnaryOperator<RedisReplicaSetStatus> describe, Optional<String> usedUp) {
        public static final Result NOTHING = new Result(UnaryOperator.identity(), Optional.empty());
    }

    public SourceSync(SetRuntime runtime, InstantSource clock) {
        this.runtime = runtime;
        this.clock = clock;
    }

    /// Returns when to send the last command to the master again, or `latest` if that is sooner or none is waiting.
    public Instant nextReconcile(Instant latest) {
        return backoff.map(Backoff::retryAt).filter(latest::isAfter).orElse(latest);
    }

    /// Takes the next step of importing from the external Redis server.
    ///
    /// @param stored the status before this reconcile
    public Result reconcile(ClusterView view, DesiredSource desired, RedisReplicaSetStatus stored, long generation) {
        backoff = backoff.filter(last -> last.retryAt().isAfter(clock.instant()));
        sentApproval = sentApproval.filter(_ -> desired.replaceData().isPresent());
        SourceMemory before = SourceMemory.of(stored);
        Optional<NodeStatus> master =
                view.servingMaster().filter(_ -> view.record().attempt().isEmpty());
        if (master.isEmpty()) {
            return SourceStatusReport.withoutMaster(desired, before)
                    .map(statusReport -> new Result(
                            status -> statusReport.describe(status, before, view.now(), generation), Optional.empty()))
                    .orElse(Result.NOTHING);
        }
        SourceReport report = SavedCutover.report(view, master.get(), before);
        SourceMemory memory = before.after(desired, report, view.now());
        boolean isShard = master.get().shard().isPresent();
        SourcePlanner planner = new SourcePlanner(
                desired, report, memory, master.get().history().empty(), sentApproval);
        // Send nothing to a master that is busy with a long client command, because it would reject the request.
        // Another reconcile follows when it is free again.
        Optional<String> usedUp = view.busyNodes().masterIsOccupied()
                ? Optional.empty()
                : execute(isShard ? planner.nextForShard() : planner.next(), view);
        Optional<SourceStatusReport> statusReport =
                SourceStatusReport.of(planner, masterError()).map(ofSet -> isShard ? ofSet.ofShard(memory) : ofSet);
        statusReport
                .flatMap(present -> events.next(before, desired, present, view.now()))
                .ifPresent(runtime::emit);
        SourceOrigin.newlyLeftBehind(before.origin(), memory.origin()).ifPresent(runtime::emit);
        return new Result(describe(statusReport, before, memory, view.now(), generation), usedUp);
    }

    /// Leaves an unchanged origin alone, because a restore may have set it in the same reconcile.
    public static UnaryOperator<RedisReplicaSetStatus> describe(
            Optional<SourceStatusReport> report,
            SourceMemory before,
            SourceMemory after,
            Instant now,
            long generation) {
        return stored -> {
            // Another operator has recorded a cut-over since `before` was read, so this report is outdated.
            if (stored.lastCutoverId() != null && !before.lastCutoverId().equals(Optional.of(stored.lastCutoverId()))) {
                return stored;
            }
            RedisReplicaSetStatus status = stored.toBuilder()
                    .origin(
                            after.origin().equals(before.origin())
                                    ? stored.origin()
                                    : after.origin().orElse(null))
                    .lastCutoverId(after.lastCutoverId().orElse(null))
                    .build();
            return report.map(present -> present.describe(status, after, now, generation))
                    .orElseGet(() -> status.toBuilder()
                            .source(null)
                            .withoutCondition(ConditionType.SOURCE_LINKED)
                            .build());
        };
    }

    private Optional<String> execute(SourcePlan plan, ClusterView view) {
        if (backoff.filter(last -> last.plan().equals(plan)).isPresent()) {
            return Optional.empty();
        }
        backoff = Optional.empty();
        return switch (plan) {
            case SourcePlan.Idle() -> Optional.empty();
            case SourcePlan.Withdraw(String annotation, Optional<Action.Emit> event) -> {
                event.ifPresent(runtime::emit);
                yield Optional.of(annotation);
            }
            case SourcePlan.Order(List<String> words, Optional<String> approval) -> {
                backoff = send(plan, view, _ -> words);
                if (approval.isPresent() && backoff.isEmpty()) {
                    sentApproval = approval;
                    // A report from before the command must not restart the full sync.
                    backoff = Optional.of(new Backoff(plan, "", clock.instant().plus(RETRY)));
                }
                yield Optional.empty();
            }
            case SourcePlan.Link(SourceAccess.Known access) -> {
                backoff = send(plan, view, open -> List.of("LINK", open.seal(access.text())));
                yield Optional.empty();
            }
        };
    }

    private String masterError() {
        return backoff.map(Backoff::why).orElse("");
    }

    private Optional<Backoff> send(SourcePlan plan, ClusterView view, Function<NodeConnection, List<String>> words) {
        MasterRecord master = view.record().master().orElseThrow();
        String node = master.node().name();
        Address address =
                view.observed().node(node).flatMap(ObservedNode::address).orElseThrow();
        Instant retryAt = clock.instant().plus(RETRY);
        try {
            return call(runtime, node, address, master.epoch(), words) instanceof RespReply.Failure(String error)
                    ? Optional.of(new Backoff(plan, node + " answers " + error, retryAt))
                    : Optional.empty();
        } catch (IOException unreachable) {
            // Retry later, but leave the error message empty. The failover state machine already reports an unreachable
            // master.
            return Optional.of(new Backoff(plan, "", retryAt));
        }
    }

    /// Sends one `REPLICASET SOURCE` command to the master of `epoch`, on a new connection.
    public static RespReply call(
            SetRuntime runtime, String node, Address address, long epoch, Function<NodeConnection, List<String>> words)
            throws IOException {
        Duration timeout = runtime.intent().deadlines().command();
        try (NodeConnection open = runtime.connect(node, address, timeout)) {
            List<String> command =
                    new ArrayList<>(List.of("REPLICASET", "SOURCE", runtime.setId(), Long.toString(epoch)));
            command.addAll(words.apply(open));
            return open.call(timeout, command);
        }
    }
}
