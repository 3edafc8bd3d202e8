package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourcePlan;
import io.redisreplicaset.operator.source.SourcePlanner;
import io.redisreplicaset.operator.source.SourceStatusReport;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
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
import org.jspecify.annotations.Nullable;

/// Manages replication from an external source, as decided by [SourcePlanner]. It runs on the reconcile thread and must
/// not delay a failover, so it sends at most one command per call, and only to a responsive master. The master's next
/// status change triggers the next call.
public final class SourceSync {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final SetRuntime runtime;
    private final InstantSource clock;
    private Optional<Refused> refused = Optional.empty();
    private Optional<Action.Emit> lastEmitted = Optional.empty();

    /// @param why the error; empty if the master did not reply, in which case the command may have taken effect
    private record Refused(SourcePlan plan, String why, Instant retryAt) {}

    /// The follow-up work for the runtime.
    ///
    /// @param describe updates the source fields of a status
    /// @param usedUp an annotation to remove after the status write, because clients await its removal and then
    ///     read the status
    public record Result(UnaryOperator<RedisReplicaSetStatus> describe, Optional<String> usedUp) {
        public static final Result NOTHING = new Result(UnaryOperator.identity(), Optional.empty());
    }

    public SourceSync(SetRuntime runtime, InstantSource clock) {
        this.runtime = runtime;
        this.clock = clock;
    }

    /// Returns when a failed command is due for a retry, but no later than `latest`.
    public Instant nextReconcile(Instant latest) {
        return refused.map(Refused::retryAt).filter(latest::isAfter).orElse(latest);
    }

    /// @param before the current `status.source`
    public Result reconcile(ClusterView view, DesiredSource desired, @Nullable SourceStatus before, long generation) {
        refused = refused.filter(last -> last.retryAt().isAfter(clock.instant()));
        Optional<NodeStatus> master =
                view.servingMaster().filter(_ -> view.record().attempt().isEmpty());
        if (master.isEmpty()) {
            return SourceStatusReport.withoutMaster(desired, before)
                    .map(statusReport -> new Result(
                            status -> statusReport.describe(status, view.now(), generation), Optional.empty()))
                    .orElse(Result.NOTHING);
        }
        SourceReport report = master.get().source();
        boolean holdsData = !master.get().history().empty() || SourceStatusReport.wasInUse(before);
        // Send nothing while the master runs a long command, since it would reject the request. A reconcile follows
        // when that command ends.
        Optional<String> usedUp = view.busyNodes().masterIsOccupied()
                ? Optional.empty()
                : execute(new SourcePlanner(desired, report, holdsData).next(), view);
        Optional<SourceStatusReport> statusReport = SourceStatusReport.of(
                desired, report, holdsData, refused.map(Refused::why).orElse(""));
        statusReport.ifPresent(present -> emitIfChanged(present, before));
        return new Result(
                status -> statusReport
                        .map(present -> present.describe(status, view.now(), generation))
                        .orElseGet(() -> status.toBuilder()
                                .source(null)
                                .withoutCondition(ConditionType.SOURCE_LINKED)
                                .build()),
                usedUp);
    }

    /// Emits an Event when the source state changes, or when a failing source reports a different error.
    private void emitIfChanged(SourceStatusReport statusReport, @Nullable SourceStatus before) {
        boolean isNew = before == null || before.state() != statusReport.state();
        Optional<Action.Emit> event = statusReport.event();
        if (isNew || (statusReport.state() == SourceState.FAILING && !event.equals(lastEmitted))) {
            event.ifPresent(runtime::emit);
            lastEmitted = event;
        }
    }

    private Optional<String> execute(SourcePlan plan, ClusterView view) {
        if (refused.filter(last -> last.plan().equals(plan)).isPresent()) {
            return Optional.empty();
        }
        refused = Optional.empty();
        return switch (plan) {
            case SourcePlan.Idle() -> Optional.empty();
            case SourcePlan.Withdraw(String annotation, Optional<Action.Emit> event) -> {
                event.ifPresent(runtime::emit);
                yield Optional.of(annotation);
            }
            case SourcePlan.Order(List<String> words, Optional<String> usesUp) -> {
                refused = send(plan, view, _ -> words);
                yield usesUp.filter(_ -> refused.isEmpty());
            }
            case SourcePlan.Link(SourceAccess.Known access) -> {
                refused = send(plan, view, open -> List.of("LINK", open.seal(access.text())));
                yield Optional.empty();
            }
        };
    }

    private Optional<Refused> send(SourcePlan plan, ClusterView view, Function<NodeConnection, List<String>> words) {
        MasterRecord master = view.record().master().orElseThrow();
        String node = master.node().name();
        Address address =
                view.observed().node(node).flatMap(ObservedNode::address).orElseThrow();
        Instant retryAt = clock.instant().plus(RETRY);
        try (NodeConnection open = NodeConnection.open(
                address.host(), address.port(), runtime.tls(node), runtime.passwords(), Deadlines.COMMAND)) {
            List<String> command =
                    new ArrayList<>(List.of("REPLICASET", "SOURCE", runtime.setId(), Long.toString(master.epoch())));
            command.addAll(words.apply(open));
            return open.call(Deadlines.COMMAND, command) instanceof RespReply.Failure(String error)
                    ? Optional.of(new Refused(plan, node + " answers " + error, retryAt))
                    : Optional.empty();
        } catch (IOException unreachable) {
            // No message here: the failover state machine handles and reports an unreachable master.
            return Optional.of(new Refused(plan, "", retryAt));
        }
    }
}
