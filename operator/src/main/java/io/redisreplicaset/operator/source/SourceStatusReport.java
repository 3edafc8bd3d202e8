package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Reports the state of replication from an external source: `status.source`, the `SourceLinked` condition, and Events.
public record SourceStatusReport(SourceState state, String message, OptionalLong lagSeconds, String dataName) {

    /// Builds the import status from the master's report. Returns empty if `spec.source` is unset and the master
    /// reports no import.
    ///
    /// @param refusal the master's error for the last command; empty if it succeeded
    public static Optional<SourceStatusReport> of(
            DesiredSource desired, SourceReport report, boolean holdsData, String refusal) {
        Messages words = new Messages(
                report, desired.source().map(DesiredSource.Source::address).orElse("its source"));
        return switch (report.stage()) {
            case NONE -> desired.source().map(_ -> holdsData ? words.holdsData() : words.connecting(refusal));
            case CUT_OVER -> Optional.of(words.cutOver());
            case YIELDED ->
                Optional.of(desired.source()
                        .map(source -> words.failingBack(failure(source, refusal)))
                        .orElseGet(words::yielded));
            case AWAITING, FOLLOWING, TORN ->
                Optional.of(desired.source()
                        .map(source -> words.following(failure(source, refusal)))
                        .orElseGet(words::detached));
        };
    }

    private static String failure(DesiredSource.Source source, String refusal) {
        return source.access() instanceof SourceAccess.Lacking(String why) ? why : refusal;
    }

    /// Leaves out the advice that only a replica set can follow. That for a shard is in its sharded set's status.
    public SourceStatusReport ofShard() {
        return state == SourceState.YIELDED
                ? new SourceStatusReport(
                        state, "The shard has yielded its writes, and is read-only", lagSeconds, dataName)
                : this;
    }

    /// Whether the previous status shows that the replica set held data of its own. This stays true even if it is
    /// empty right now, like a drained queue or a cache that lost all its pods.
    public static boolean wasInUse(@Nullable SourceStatus before) {
        return before != null && (before.state() == SourceState.HOLDS_DATA || before.state() == SourceState.CUT_OVER);
    }

    /// Builds the import status for when no master responds. Returns empty if the previous status should be kept.
    public static Optional<SourceStatusReport> withoutMaster(DesiredSource desired, @Nullable SourceStatus before) {
        SourceState last = before == null ? null : before.state();
        boolean restsOnLink = last == null
                ? desired.source().isPresent()
                : switch (last) {
                    case CONNECTING, COPYING, FOLLOWING, CUTTING_OVER -> true;
                    case HOLDS_DATA, FAILING, DIVERGED, DETACHED, CUT_OVER, YIELDED -> false;
                };
        return Optional.of(new SourceStatusReport(
                        SourceState.CONNECTING,
                        "The set has no master to replicate from the source",
                        OptionalLong.empty(),
                        ""))
                .filter(_ -> restsOnLink);
    }

    public RedisReplicaSetStatus describe(RedisReplicaSetStatus status, Instant now, long generation) {
        return status.toBuilder()
                .source(new SourceStatus(
                        state,
                        lagSeconds.isPresent() ? lagSeconds.getAsLong() : null,
                        dataName.isEmpty() ? null : dataName))
                .condition(condition(state, message, now, generation))
                .build();
    }

    public static SetCondition condition(SourceState state, String message, Instant now, long generation) {
        boolean isLinked = state == SourceState.FOLLOWING || state == SourceState.CUTTING_OVER;
        return SetCondition.of(ConditionType.SOURCE_LINKED, isLinked, state.word(), message, now, generation);
    }

    /// Returns the Event to emit when the set enters this state.
    public Optional<Action.Emit> event() {
        return event(state, message);
    }

    public static Optional<Action.Emit> event(SourceState state, String message) {
        Optional<Reason> reason = switch (state) {
            case CONNECTING, CUTTING_OVER -> Optional.empty();
            case COPYING, FOLLOWING -> Optional.of(Reason.SOURCE_LINKED);
            case FAILING -> Optional.of(Reason.SOURCE_FAILING);
            case HOLDS_DATA, DIVERGED, DETACHED -> Optional.of(Reason.SOURCE_REFUSED);
            case CUT_OVER, YIELDED -> Optional.of(Reason.CUTOVER_COMPLETED);
        };
        return reason.map(present -> Action.emit(present, message));
    }

    private record Messages(SourceReport report, String address) {
        private static final String YIELDED = "Another set has taken over the writes, and this one is read-only. ";

        SourceStatusReport holdsData() {
            return withoutLag(
                    SourceState.HOLDS_DATA, "The set holds data, and does not follow " + address + ". " + toReplace());
        }

        SourceStatusReport connecting(String refusal) {
            return refusal.isEmpty()
                    ? withoutLag(SourceState.CONNECTING, "The master is connecting to " + address)
                    : withoutLag(SourceState.FAILING, refusal);
        }

        SourceStatusReport cutOver() {
            if (!report.isSettled()) {
                return withoutLag(
                        SourceState.CUTTING_OVER,
                        "The set takes writes. Keep " + address
                                + " until the master and a write quorum have saved the cut-over");
            }
            String how = report.note().isEmpty() ? "" : ": " + report.note();
            return withoutLag(
                    SourceState.CUT_OVER,
                    "The set was cut over from " + address + how
                            + ". Remove spec.source, unless that is a set which is to take the writes back");
        }

        SourceStatusReport yielded() {
            return withoutLag(SourceState.YIELDED, YIELDED + "To follow that one, name it in spec.source. " + toOpen());
        }

        SourceStatusReport failingBack(String failure) {
            String error = failure.isEmpty() ? report.error() : failure;
            if (report.mayFailBack() && error.isEmpty()) {
                return withoutLag(SourceState.YIELDED, YIELDED + "It is connecting to " + address);
            }
            String why = report.mayFailBack()
                    ? TlsAdvice.addTo(error)
                    : "its master cannot prove that the data is unchanged since then";
            return withoutLag(
                    SourceState.YIELDED,
                    YIELDED + "It cannot follow " + address + " by partial resync: " + why + ". " + toReplace() + ". "
                            + toOpen());
        }

        SourceStatusReport detached() {
            return withoutLag(
                    SourceState.DETACHED,
                    "spec.source was removed without a cut-over, so the set stays read-only. Restore "
                            + "it to resume replication. " + toOpen());
        }

        SourceStatusReport following(String failure) {
            String error = failure.isEmpty() ? report.error() : failure;
            if (report.cutover() == SourceReport.Cutover.FENCING) {
                return withLag(
                        SourceState.CUTTING_OVER,
                        address + " may refuse writes already, and the cut-over waits: " + report.note());
            }
            if (failure.isEmpty() && report.link() == SourceReport.Link.DIVERGED) {
                return withLag(
                        SourceState.DIVERGED,
                        "The set keeps its data: " + error + ". " + toReplace() + ". " + toOpen());
            }
            if (!error.isEmpty()) {
                return withLag(
                        SourceState.FAILING, "The set does not follow " + address + ": " + TlsAdvice.addTo(error));
            }
            return switch (report.link()) {
                case NONE, DOWN, DIVERGED -> connecting("");
                case SYNC -> withoutLag(SourceState.COPYING, "The master is doing a full sync from " + address);
                case UP -> linked();
            };
        }

        private SourceStatusReport linked() {
            return switch (report.cutover()) {
                case NONE, FAILED ->
                    withLag(SourceState.FOLLOWING, "The set follows " + address + ", and is read-only");
                case WAITING, HOLDING, FENCING ->
                    withLag(SourceState.CUTTING_OVER, "The cut-over waits: " + report.note());
            };
        }

        private String toReplace() {
            return "To replace this set's data with the source's, set the annotation " + DesiredSource.REPLACE_DATA
                    + "=" + report.dataName();
        }

        private String toOpen() {
            return "To accept writes with the current data, set the annotation " + DesiredSource.CUTOVER + "="
                    + DesiredSource.FORCE + report.dataName();
        }

        private SourceStatusReport withoutLag(SourceState state, String message) {
            return new SourceStatusReport(state, message, OptionalLong.empty(), report.dataName());
        }

        /// Includes the replication lag, except before the first full sync, when it is undefined.
        private SourceStatusReport withLag(SourceState state, String message) {
            return report.stage() == SourceReport.Stage.AWAITING
                    ? withoutLag(state, message)
                    : new SourceStatusReport(state, message, OptionalLong.of(report.lagSeconds()), report.dataName());
        }
    }
}
