package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reports a completed change of master: increments the failover count, computes the duration and builds the Event. All
/// this is tied to the status update that names the new master. Only one operator can win that update, so nothing is
/// reported twice.
final class FailoverReport {
    private final ClusterView view;
    private final Attempt attempt;
    private final Voter target;
    private final long totalMillis;

    /// @param view the replica set's state while its status still names the old master
    FailoverReport(ClusterView view, Attempt attempt, CoordinatorState memory) {
        this.view = view;
        this.attempt = attempt;
        this.target = attempt.target().orElseThrow();
        this.totalMillis = memory.owns(attempt) ? totalOfOwnAttempt() : totalFromWitnesses(memory);
    }

    /// Returns the action that writes the new failover state `next` to the status, including `lastFailover`, and
    /// then emits the Events.
    Action.SaveRecord save(SetRecord next) {
        SetRecord reported = attempt.replacesMaster() ? next.withLastFailover(lastFailover()) : next;
        return new Action.SaveRecord(view.record().version(), reported, events());
    }

    private long totalOfOwnAttempt() {
        if (attempt.detectMillis() == LastFailover.UNKNOWN) {
            return LastFailover.UNKNOWN;
        }
        long sinceStart = Duration.between(attempt.startedAt(), view.now()).toMillis();
        return attempt.detectMillis() + Math.max(0, sinceStart - servingMillis());
    }

    /// Computes the duration of a failover that another operator process started. That process's clock is not
    /// comparable, so this measures from the nodes' last contact with the old master. A switchover has no such
    /// starting point, so its duration is unknown.
    private long totalFromWitnesses(CoordinatorState memory) {
        if (attempt.kind() != FailoverKind.FAILOVER) {
            return LastFailover.UNKNOWN;
        }
        long total = MasterSilence.millis(view, memory) - servingMillis();
        // A failover cannot take less time than detecting the failure did. Such a result means that some node still
        // reached the old master after it was declared dead, so report the duration as unknown.
        return total >= Math.max(0, attempt.detectMillis()) ? total : LastFailover.UNKNOWN;
    }

    /// Returns how long the new master has been serving clients. This time is subtracted from the failover's
    /// duration, so that a late status update does not make the outage look longer.
    private long servingMillis() {
        return view.observed()
                .statusOf(target)
                .map(status -> Math.max(0, status.timing().servingMillis()))
                .orElse(0L);
    }

    private LastFailover lastFailover() {
        return new LastFailover(
                attempt.from().map(Voter::name),
                target.name(),
                attempt.reason(),
                attempt.detectMillis(),
                totalMillis,
                view.now());
    }

    private List<Emit> events() {
        boolean hasMoved = !attempt.from().equals(Optional.of(target));
        return switch (attempt.kind()) {
            case BOOTSTRAP -> event(Reason.MASTER_ELECTED, "");
            case FAILOVER ->
                attempt.replacesMaster()
                        ? event(
                                Reason.FAILOVER_COMPLETED,
                                (hasMoved ? "" : " again") + after("the previous master was last seen alive"))
                        : event(Reason.MASTER_ELECTED, ": " + attempt.reason());
            case SWITCHOVER ->
                hasMoved
                        ? event(Reason.SWITCHOVER_COMPLETED, after("the start"))
                        : event(Reason.SWITCHOVER_FAILED, " again: it was the most up to date");
            case VOTERS -> List.of();
        };
    }

    private String after(String beginning) {
        return (totalMillis == LastFailover.UNKNOWN ? ", an unknown time" : ", " + totalMillis + " ms") + " after "
                + beginning;
    }

    private List<Emit> event(Reason reason, String detail) {
        return List.of(
                Action.emit(reason, target.name() + " is master of epoch " + attempt.epoch() + detail, target.name()));
    }
}
