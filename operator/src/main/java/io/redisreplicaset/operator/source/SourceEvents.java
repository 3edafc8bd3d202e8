package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Chooses the Event for each report of a replica set's import: one for a new state, and one for each new error.
public final class SourceEvents {
    /// How long a link that has worked may fail without a Warning. A switchover of the source breaks it briefly.
    static final Duration RECONNECT_GRACE = Duration.ofSeconds(15);

    /// How long a restore in place may take to approve its import without a Warning. The approval names the data, so it
    /// can only follow the status that asks for it.
    static final Duration APPROVAL_GRACE = Duration.ofSeconds(30);

    private Optional<Instant> approvalDue = Optional.empty();
    private Optional<Action.Emit> lastEmitted = Optional.empty();
    private Instant quietUntil = Instant.MIN;

    /// @param before the stored status
    public Optional<Action.Emit> next(
            SourceMemory before, DesiredSource desired, SourceStatusReport report, Instant now) {
        SourceState last = before.state().orElse(null);
        if (last == SourceState.FOLLOWING) {
            quietUntil = now.plus(RECONNECT_GRACE);
        }
        boolean isFailing = report.state() == SourceState.FAILING;
        boolean isOldCutover = report.state() == SourceState.CUT_OVER && !before.expectsCutover(desired);
        if (isOldCutover || (isFailing && now.isBefore(quietUntil))) {
            return Optional.empty();
        }
        Optional<Action.Emit> event = SourceStatusReport.event(last, report.state(), report.message());
        boolean awaitsApproval = desired.isRestoringInPlace()
                && (report.state() == SourceState.HOLDS_DATA || report.state() == SourceState.DIVERGED);
        // An earlier operator may have stored this state and stopped before its Warning was due.
        boolean isUnreported = awaitsApproval && lastEmitted.isEmpty() && approvalDue.isEmpty();
        if (last != report.state() || isUnreported) {
            approvalDue = Optional.of(now.plus(APPROVAL_GRACE)).filter(_ -> awaitsApproval);
        } else if (approvalDue.isEmpty() && (!isFailing || event.equals(lastEmitted))) {
            return Optional.empty();
        }
        if (approvalDue.filter(now::isBefore).isPresent()) {
            return Optional.empty();
        }
        approvalDue = Optional.empty();
        lastEmitted = event;
        return event;
    }
}
