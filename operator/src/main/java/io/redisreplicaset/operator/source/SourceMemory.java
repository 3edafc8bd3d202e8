package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The imports and cut-overs that a replica set's status records. The data nodes' record takes precedence, but it
/// is lost with the data, and older releases keep none.
///
/// @param state the last reported state; empty if the set takes part in no import
/// @param successor the set to which it has yielded. It outlasts a forced reopening, and ends with the next import
/// @param lastCutoverId the import id of the last cut-over that was reported
public record SourceMemory(
        Optional<SourceState> state,
        Optional<String> successor,
        Optional<OriginStatus> origin,
        Optional<String> lastCutoverId) {
    private static final Set<SourceState> IN_USE = Set.of(SourceState.HOLDS_DATA, SourceState.CUT_OVER);
    private static final Set<SourceState> AFTER_FULL_SYNC =
            Set.of(SourceState.FOLLOWING, SourceState.SOURCE_CLOSED, SourceState.DIVERGED, SourceState.DETACHED);

    public static SourceMemory of(RedisReplicaSetStatus status) {
        Optional<SourceStatus> source = Optional.ofNullable(status.source());
        Optional<SourceState> state = source.map(SourceStatus::state);
        return new SourceMemory(
                state,
                source.map(SourceStatus::successor)
                        .or(() -> state.filter(SourceState.YIELDED::equals).map(_ -> SourceStatus.UNKNOWN_SUCCESSOR)),
                Optional.ofNullable(status.origin()),
                Optional.ofNullable(status.lastCutoverId()));
    }

    /// Whether the set was last reported to have data of its own. This stays true even if it is empty right now, like
    /// a drained queue or a cache that lost all its pods.
    public boolean wasInUse() {
        return state.filter(IN_USE::contains).isPresent();
    }

    /// Whether the set has copied a source, and has not been reported as cut over since.
    boolean wasStandby() {
        return state.filter(last -> !wasInUse()
                        && (AFTER_FULL_SYNC.contains(last) || importedFrom().isPresent()))
                .isPresent();
    }

    /// Whether another server may have the writes, so that only a cut-over may make the set writable.
    boolean needsCutover() {
        return wasStandby() || (successor.isPresent() && !wasInUse());
    }

    /// @param mayCutOver whether a cut-over can have happened that the status does not show yet
    public WriteFence writeFence(boolean mayCutOver) {
        if (!needsCutover()) {
            return WriteFence.NONE;
        }
        return mayCutOver && !state.equals(Optional.of(SourceState.YIELDED))
                ? WriteFence.AFTER_DATA_LOSS
                : WriteFence.ALWAYS;
    }

    private Optional<String> importedFrom() {
        return SourceOrigin.address(origin, OriginKind.IMPORT);
    }

    /// The source of the cut-over that the master reports; empty if it is unknown.
    Optional<String> cutOverFrom(SourceReport report) {
        return recordedSource(report)
                .or(this::importedFrom)
                .or(() -> SourceOrigin.address(origin, OriginKind.CUT_OVER));
    }

    /// Whether `spec.source` names a server that the last reported cut-over did not concern.
    boolean wantsAnotherImport(DesiredSource desired, SourceReport report) {
        return wasInUse()
                && desired.source()
                        .filter(source -> cutOverFrom(report)
                                .map(done -> !SourceOrigin.isSame(done, source.address()))
                                .orElse(successor.isPresent()))
                        .isPresent();
    }

    /// Returns the master's report, in which a cut-over that the set has left behind does not count. A restart from
    /// older data brings such a record back. A set that must be closed then has lost its stage, and for any
    /// other the cut-over never settles.
    public SourceReport withoutEarlierCutover(SourceReport report) {
        if (wasInUse() || !repeatsCutover(report)) {
            return report;
        }
        return needsCutover() ? report.withoutImport() : report.withSettled(false);
    }

    /// @param report the result of [#withoutEarlierCutover]
    boolean isEarlierCutover(SourceReport report) {
        return !wasInUse() && !report.isSettled() && repeatsCutover(report);
    }

    private boolean repeatsCutover(SourceReport report) {
        return report.stage() == SourceReport.Stage.CUT_OVER
                && lastCutoverId.equals(Optional.of(report.record().importId()));
    }

    /// Returns what to store after the master's report. `state` remains the previous one.
    public SourceMemory after(DesiredSource desired, SourceReport report, Instant now) {
        String importId = report.record().importId();
        return switch (report.stage()) {
            case NONE, AWAITING -> with(successor.filter(_ -> needsCutover()), origin);
            // A set that is back in the import of its last cut-over has lost that cut-over, and may complete it again.
            case FOLLOWING, TORN ->
                recordedSource(report)
                        .or(() -> linkedSource(desired, report))
                        .map(from -> withOrigin(SourceOrigin.imported(from)
                                .withLeftBehind(report.record().leftBehind())))
                        .orElse(this)
                        .withLastCutoverId(lastCutoverId.filter(id -> !id.equals(importId)));
            case CUT_OVER -> {
                if (!report.isSettled()) {
                    yield this;
                }
                SourceMemory next = wasInUse() ? this : afterCutover(report, expectsCutover(desired) ? now : null);
                yield importId.isEmpty() ? next : next.withLastCutoverId(Optional.of(importId));
            }
            case YIELDED -> with(successorOf(report), origin);
        };
    }

    /// Whether a cut-over that the master reports is new. If not, its record came with restored or retained volumes.
    boolean expectsCutover(DesiredSource desired) {
        return needsCutover() || desired.cutover().isPresent();
    }

    private SourceMemory afterCutover(SourceReport report, @Nullable Instant time) {
        // A set that is reopened by force keeps its data, and so its origin.
        if (successor.isPresent() && recordedSource(report).isEmpty()) {
            return this;
        }
        return recordedSource(report)
                .or(this::importedFrom)
                .map(from ->
                        withOrigin(SourceOrigin.cutOver(from, report.record().position(), CutoverMode.of(report), time)
                                .withLeftBehind(report.record().leftBehind())))
                .orElseGet(() -> with(successor, origin.filter(last -> last.kind() != OriginKind.CUT_OVER)));
    }

    /// Whether the master's stage is `yielded` only because the operator has closed a standby that lost data.
    boolean isClosedStandby(SourceReport report) {
        SourceRecord record = report.record();
        return wasStandby() && record.isKept() && record.successor().isEmpty() && !report.mayFailBack();
    }

    /// A failover may still undo a yield that is not committed. Its successor then repeats it.
    private Optional<String> successorOf(SourceReport report) {
        Optional<String> remembered = successor.filter(_ -> !wasInUse());
        if (!report.isSettled() || isClosedStandby(report)) {
            return remembered;
        }
        return Optional.of(report.record().successor())
                .filter(name -> !name.isEmpty())
                .or(() -> remembered)
                .or(() -> Optional.of(SourceStatus.UNKNOWN_SUCCESSOR));
    }

    private SourceMemory withOrigin(OriginStatus next) {
        return with(Optional.empty(), Optional.of(next));
    }

    private SourceMemory with(Optional<String> nextSuccessor, Optional<OriginStatus> nextOrigin) {
        return new SourceMemory(state, nextSuccessor, nextOrigin, lastCutoverId);
    }

    private SourceMemory withLastCutoverId(Optional<String> id) {
        return new SourceMemory(state, successor, origin, id);
    }

    private static Optional<String> recordedSource(SourceReport report) {
        return Optional.of(report.record().importedFrom()).filter(from -> !from.isEmpty());
    }

    /// The address in `spec.source`, if the master's token proves that it replicates from there.
    private static Optional<String> linkedSource(DesiredSource desired, SourceReport report) {
        return desired.source()
                .filter(_ -> desired.hasToken(report.token()) && report.link() == SourceReport.Link.UP)
                .map(DesiredSource.Source::address);
    }
}
