package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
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
import java.util.function.Consumer;

/// What the operator remembers about one replica set between failover steps. Losing it is safe: the operator then only
/// waits a little longer before it resumes unfinished work.
///
/// @param coordinator this operator process's id, which nodes grant their votes to
/// @param watchingSince when it first observed the replica set
/// @param master the current master's epoch, and when it was first observed
/// @param attempt the running election's stage, and when it was first observed
/// @param uncommitted the epoch of an unfinished change of the voting nodes, and when it was first observed
/// @param lostDisks the ids of permanently lost disks; see [LostDisks]
/// @param failures the number of consecutive failed elections
/// @param backOffUntil the earliest time for a new election
/// @param missed the switchovers aborted before voting began; not counted in `failures`
/// @param lastBusy when each [#recentlyBusy] node was last seen in a long command, by node name
/// @param lastBlocked when the election of the current master's successor last lacked voters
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
        Map<String, Instant> lastBusy,
        Optional<Instant> lastBlocked) {
    /// The epoch of a master, and when this operator process first saw that epoch.
    public record SeenMaster(long epoch, Instant since) {}

    /// The stage of the running election, and when this operator first saw that stage.
    ///
    /// @param targetFarAt in a switchover, the last time that the future master's replication lag was too large to
    ///     proceed
    /// @param isAborting whether an abort has been decided, and only its status write is pending
    public record SeenAttempt(
            long epoch, FailoverStage stage, Instant since, Optional<Instant> targetFarAt, boolean isAborting) {}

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
                Map.of(),
                Optional.empty());
    }

    CoordinatorState observing(SetRecord record, Instant now) {
        Optional<SeenMaster> seenMaster = record.master()
                .map(known -> master.filter(before -> before.epoch() == known.epoch())
                        .orElseGet(() -> new SeenMaster(known.epoch(), now)));
        Optional<SeenAttempt> seen = record.attempt()
                .map(open -> attempt.filter(known -> known.epoch() == open.epoch() && known.stage() == open.stage())
                        .orElseGet(() -> new SeenAttempt(open.epoch(), open.stage(), now, Optional.empty(), false)));
        // Track how long a change of the voting nodes has been pending. The timer restarts after each election, because
        // the master must then replicate the list of voters again.
        long epoch = record.masterEpoch();
        Optional<SeenMaster> waiting = record.unfinished()
                .map(_ -> uncommitted
                        .filter(before -> before.epoch() == epoch)
                        .orElseGet(() -> new SeenMaster(epoch, now)));
        return copy(next -> {
            next.master = seenMaster;
            next.attempt = seen;
            next.uncommitted = waiting;
            next.outage = outage.observing(record);
            next.lastBlocked = lastBlocked.filter(_ -> seenMaster.equals(master));
        });
    }

    /// Returns a copy that records when the master last replied to the operator. The state machine cannot track
    /// this itself, because it does not run after every poll.
    public CoordinatorState withMasterSign(Optional<MasterSign> sign) {
        return with(outage.with(sign));
    }

    CoordinatorState with(OutageMemory other) {
        return copy(next -> next.outage = other);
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
        return copy(next -> {
            next.outage = outage.observingMaster(view);
            next.lastBusy = Map.copyOf(seen);
        });
    }

    /// Returns the nodes that are running a long command, or did so recently. "Recently" is twice the failure
    /// detection timeout, which replication, heartbeats and the readiness probe need to recover.
    Set<String> recentlyBusy() {
        return lastBusy.keySet();
    }

    CoordinatorState blockedAt(Instant now) {
        return copy(next -> next.lastBlocked = Optional.of(now));
    }

    /// Whether a [LossCountdown] runs, or an election lacked voters so recently that one would.
    boolean wasBlockedLately(Instant now) {
        return outage.lossCountdown().isPresent()
                || lastBlocked
                        .filter(at -> !at.plus(LossCountdown.MAX_INTERRUPTION).isBefore(now))
                        .isPresent();
    }

    CoordinatorState withLostDisks(Set<String> disks) {
        return copy(next -> next.lostDisks = disks);
    }

    CoordinatorState withTargetFarAt(Instant now) {
        return withAttempt(attempt.map(seen ->
                new SeenAttempt(seen.epoch(), seen.stage(), seen.since(), Optional.of(now), seen.isAborting())));
    }

    /// Returns `counted` the first time only. Every step repeats an abort until its status write succeeds, and each
    /// repeat would double the backoff.
    CoordinatorState aborting(CoordinatorState counted) {
        return attempt.filter(SeenAttempt::isAborting).isPresent()
                ? this
                : counted.withAttempt(attempt.map(
                        seen -> new SeenAttempt(seen.epoch(), seen.stage(), seen.since(), seen.targetFarAt(), true)));
    }

    private CoordinatorState withAttempt(Optional<SeenAttempt> seen) {
        return copy(next -> next.attempt = seen);
    }

    CoordinatorState afterFailure(Instant now) {
        Duration wait = Deadlines.doubled(Deadlines.BACKOFF, failures, Deadlines.BACKOFF_MAX);
        return copy(next -> {
            next.failures = failures + 1;
            next.backOffUntil = Optional.of(now.plus(wait));
        });
    }

    CoordinatorState afterMiss(Voter target, Instant now) {
        return copy(next -> next.missed = missed.and(target, now));
    }

    CoordinatorState afterSuccess() {
        return copy(next -> {
            next.failures = 0;
            next.backOffUntil = Optional.empty();
            next.missed = MissedSwitchovers.NONE;
        });
    }

    /// Returns when the operator first saw the pending change to the list of voting nodes; empty if none is pending.
    Optional<Instant> unfinishedSince() {
        return uncommitted.map(SeenMaster::since);
    }

    /// Returns how long ago this operator process learned of the current master's election.
    Duration mastershipAge(Instant now) {
        return master.map(seen -> Duration.between(seen.since(), now)).orElse(Duration.ZERO);
    }

    boolean isBackingOff(Instant now) {
        return backOffUntil.filter(until -> until.isAfter(now)).isPresent();
    }

    public boolean owns(Attempt open) {
        return open.coordinator().equals(coordinator);
    }

    private CoordinatorState copy(Consumer<Builder> change) {
        Builder next = new Builder();
        change.accept(next);
        return next.build();
    }

    /// The components that a copy may change, starting with this record's values.
    private final class Builder {
        Optional<SeenMaster> master = master();
        Optional<SeenAttempt> attempt = attempt();
        Optional<SeenMaster> uncommitted = uncommitted();
        Set<String> lostDisks = lostDisks();
        int failures = failures();
        Optional<Instant> backOffUntil = backOffUntil();
        MissedSwitchovers missed = missed();
        OutageMemory outage = outage();
        Map<String, Instant> lastBusy = lastBusy();
        Optional<Instant> lastBlocked = lastBlocked();

        CoordinatorState build() {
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
                    lastBusy,
                    lastBlocked);
        }
    }
}
