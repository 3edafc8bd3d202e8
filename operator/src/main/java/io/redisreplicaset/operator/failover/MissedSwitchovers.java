package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Remembers which replicas failed to catch up in a switchover since the last successful election.
///
/// Each failed switchover can pause writes for seconds, and a master on a cordoned Kubernetes node triggers one after
/// another. So the operator tries the replicas in turn, each with exponential backoff. Failovers ignore this backoff.
///
/// @param byTarget the failed switchovers, by replica name
public record MissedSwitchovers(Map<String, Miss> byTarget) {
    static final MissedSwitchovers NONE = new MissedSwitchovers(Map.of());

    /// Counts the failed switchovers to one replica.
    ///
    /// @param at when the last one was aborted
    public record Miss(int count, Instant at) {}

    public MissedSwitchovers {
        byTarget = Map.copyOf(byTarget);
    }

    MissedSwitchovers and(Voter target, Instant now) {
        Map<String, Miss> more = new HashMap<>(byTarget);
        more.put(target.name(), new Miss(of(target).map(Miss::count).orElse(0) + 1, now));
        return new MissedSwitchovers(more);
    }

    Voter targetOf(EpochChangeRequest.Switchover request, ClusterView view) {
        Comparator<Voter> lastMissedLast =
                Comparator.comparing(voter -> of(voter).map(Miss::at).orElse(Instant.MIN));
        return request.target()
                .flatMap(view.record().config()::named)
                .or(() -> SwitchoverTargets.best(view, lastMissedLast))
                .orElseThrow();
    }

    /// Returns the earliest time at which a switchover may be tried again after earlier ones failed; empty if it
    /// may start now.
    Optional<Instant> backoffEnd(EpochChangeRequest request, ClusterView view) {
        if (byTarget.isEmpty() || !(request instanceof EpochChangeRequest.Switchover switchover)) {
            return Optional.empty();
        }
        boolean isPressing = switchover.target().isPresent() || SwitchoverTargets.isUrgent(view);
        // Wait briefly even before trying another replica, so that writes paused by the failed switchover can run.
        Instant earliest = last().getValue().at().plus(Deadlines.BACKOFF);
        Instant due = of(targetOf(switchover, view))
                .map(miss -> miss.at().plus(waitAfter(miss, isPressing)))
                .filter(earliest::isBefore)
                .orElse(earliest);
        return Optional.of(due).filter(view.now()::isBefore);
    }

    /// The status message that explains the switchover backoff.
    String message() {
        return last().getKey() + " did not catch up in the last switchover";
    }

    private Map.Entry<String, Miss> last() {
        return byTarget.entrySet().stream()
                .max(Comparator.comparing(entry -> entry.getValue().at()))
                .orElseThrow();
    }

    private static Duration waitAfter(Miss miss, boolean isPressing) {
        return isPressing
                ? Deadlines.doubled(Deadlines.BACKOFF, miss.count() - 1, Deadlines.BACKOFF_MAX)
                : Deadlines.doubled(Deadlines.SWITCHOVER_BACKOFF, miss.count() - 1, Deadlines.SWITCHOVER_BACKOFF_MAX);
    }

    private Optional<Miss> of(Voter target) {
        return Optional.ofNullable(byTarget.get(target.name()));
    }
}
