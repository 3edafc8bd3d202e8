package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import java.time.Instant;
import java.util.Optional;

/// An epoch change in progress. It is written to the failover record before any action, so there is at most one, and
/// another coordinator can tell how far it may have progressed.
///
/// @param coordinator the coordinator that reserved the epoch; no other may use its promises
/// @param from the previous master; empty if there was none
/// @param target before stage `PROMOTING`, the intended master; from then on, the only node that may be promoted
/// @param votersToBe before stage `PROMOTING`, the desired voters; from then on, those sent to the promoted node
/// @param detectMillis how long the old master had been silent when it was declared dead, or [LastFailover#UNKNOWN]
/// @param startedAt on the clock of `coordinator`; never compared with another clock
public record Attempt(
        long epoch,
        String coordinator,
        FailoverKind kind,
        FailoverStage stage,
        Optional<Voter> from,
        Optional<Voter> target,
        Optional<VoterGroup> votersToBe,
        String reason,
        long detectMillis,
        Instant startedAt) {
    /// The reason of the election that ends a hibernation. It has the kind `FAILOVER`, whose rules it follows.
    public static final String WAKING = "the set wakes from hibernation";

    /// Whether this is reported as a master change: a failover or switchover, but not the election after hibernation.
    public boolean replacesMaster() {
        return kind.replacesMaster() && !reason.equals(WAKING);
    }

    public Attempt promoting(Voter chosen, VoterGroup voters) {
        return new Attempt(
                epoch,
                coordinator,
                kind,
                FailoverStage.PROMOTING,
                from,
                Optional.of(chosen),
                Optional.of(voters),
                reason,
                detectMillis,
                startedAt);
    }
}
