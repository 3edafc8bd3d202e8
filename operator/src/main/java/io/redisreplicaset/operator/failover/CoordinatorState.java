package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A coordinator's in-memory state for one replica set. It is not needed for safety: with empty state, a coordinator
/// only waits a little longer before it takes over unfinished work.
///
/// @param coordinator this process's id, used in promises and attempts
/// @param watchingSince when it first observed the replica set
/// @param master the recorded master's epoch, and when it was first observed
/// @param attempt the open attempt's stage, and when it was first observed
/// @param uncommitted the master epoch with an uncommitted voter change, and when it was first observed
/// @param lostDisks see [LostDisks]
/// @param failures the number of consecutive failed attempts
/// @param backOffUntil the earliest time for a new attempt
/// @param missed switchovers aborted before any fencing; not counted in `failures`
/// @param lastBusy by name, when each of the [#recentlyBusy] data nodes was last seen in a long command
public record CoordinatorState(
        String coordinator,
        Instant watchingSince,
        Optional<SeenMaster> master,
        Optional<SeenAttempt> attempt,
        Optional<SeenMaster> uncommitted,
        Set<String> lostDisks,
        int failures,
        Optional<Instant> backOffUntil,
        MissedSwitchovers missed,
        OutageMemory outage,
        Map<String, Instant> lastBusy) {
    /// A master's epoch, and when this coordinator first observed it.
    public record SeenMaster(long epoch, Instant since) {}

    /// The stage of the election in progress, and when this process first observed that stage.
    ///
    /// @param targetFarAt when the switchover target last lagged too far behind for the master to pause writes
    public record SeenAttempt(long epoch, FailoverStage stage, Instant since, Optional<Instant> targetFarAt) {}

    public static CoordinatorState fresh(String coordinator, Instant now) {
        return new CoordinatorState(
                coordinator,
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                0,
                Optional.empty(),
                MissedSwitchovers.NONE,
                OutageMemory.NONE,
                Map.of());
    }

    CoordinatorState observing(SetRecord record, Instant now) {
        Optional<SeenMaster> seenMaster = record.master()
                .map(known -> master.filter(before -> before.epoch() == known.epoch())
                        .orElseGet(() -> new SeenMaster(known.epoch(), now)));
        Optional<SeenAttempt> seen = record.attempt()
                .map(open -> attempt.filter(known -> known.epoch() == open.epoch() && known.stage() == open.stage())
                        .orElseGet(() -> new SeenAttempt(open.epoch(), open.stage(), now, Optional.empty())));
        // Restart the voter-change timeout in each new epoch, because the master must commit its voter list again.
        long epoch = record.master().map(MasterRecord::epoch).orElse(0L);
        Optional<SeenMaster> waiting = record.unfinished()
                .map(_ -> uncommitted
                        .filter(before -> before.epoch() == epoch)
                        .orElseGet(() -> new SeenMaster(epoch, now)));
        return new CoordinatorState(
                coordinator,
                watchingSince,
                seenMaster,
                seen,
                waiting,
                lostDisks,
                failures,
                backOffUntil,
                missed,
                outage.observing(record),
                lastBusy);
    }

    /// Returns a copy with the time of the master's latest reply. The caller supplies it, because the master is
    /// polled more often than the state machine runs.
    public CoordinatorState withMasterSign(Optional<MasterSign> sign) {
        return with(outage.with(sign));
    }

    CoordinatorState with(OutageMemory other) {
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                lostDisks,
                failures,
                backOffUntil,
                missed,
                other,
                lastBusy);
    }

    CoordinatorState observingActivity(ClusterView view) {
        Duration timeout = view.intent().detectionTimeout();
        Map<String, Instant> seen = new HashMap<>(lastBusy);
        seen.values().removeIf(at -> at.plus(timeout.multipliedBy(2)).isBefore(view.now()));
        for (ObservedNode node : view.observed().nodes()) {
            view.fresh(node)
                    .filter(status -> status.activity().busyMillis() >= timeout.toMillis() / 2)
                    .ifPresent(_ -> seen.put(node.name(), view.now()));
        }
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                lostDisks,
                failures,
                backOffUntil,
                missed,
                outage,
                Map.copyOf(seen));
    }

    /// Data nodes that are in a long command, or were within twice the detection timeout. Links, heartbeats and the
    /// readiness probe take that long to recover.
    Set<String> recentlyBusy() {
        return lastBusy.keySet();
    }

    CoordinatorState withLostDisks(Set<String> disks) {
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                disks,
                failures,
                backOffUntil,
                missed,
                outage,
                lastBusy);
    }

    CoordinatorState withTargetFarAt(Instant now) {
        Optional<SeenAttempt> far =
                attempt.map(seen -> new SeenAttempt(seen.epoch(), seen.stage(), seen.since(), Optional.of(now)));
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                far,
                uncommitted,
                lostDisks,
                failures,
                backOffUntil,
                missed,
                outage,
                lastBusy);
    }

    CoordinatorState afterFailure(Instant now) {
        Duration wait = Deadlines.doubled(Deadlines.BACKOFF, failures, Deadlines.BACKOFF_MAX);
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                lostDisks,
                failures + 1,
                Optional.of(now.plus(wait)),
                missed,
                outage,
                lastBusy);
    }

    CoordinatorState afterMiss(Voter target, Instant now) {
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                lostDisks,
                failures,
                backOffUntil,
                missed.and(target, now),
                outage,
                lastBusy);
    }

    CoordinatorState afterSuccess() {
        return new CoordinatorState(
                coordinator,
                watchingSince,
                master,
                attempt,
                uncommitted,
                lostDisks,
                0,
                Optional.empty(),
                MissedSwitchovers.NONE,
                outage,
                lastBusy);
    }

    /// When the current uncommitted voter change was first observed.
    Optional<Instant> unfinishedSince() {
        return uncommitted.map(SeenMaster::since);
    }

    /// The time since this coordinator first observed the recorded master's epoch.
    Duration mastershipAge(Instant now) {
        return master.map(seen -> Duration.between(seen.since(), now)).orElse(Duration.ZERO);
    }

    boolean isBackingOff(Instant now) {
        return backOffUntil.filter(until -> until.isAfter(now)).isPresent();
    }

    public boolean owns(Attempt open) {
        return open.coordinator().equals(coordinator);
    }
}
