package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import java.time.Instant;
import java.util.Optional;

/// An election in progress: a failover, switchover, first start or change of the voting nodes. It is saved before any
/// action is taken. So only one runs at a time, and another operator process can see how far it may have got.
///
/// @param coordinator the operator process that started it; no other may use its votes
/// @param from the previous master; empty if there was none
/// @param target before stage `PROMOTING`, the intended master; from then on, the only node that may be promoted
/// @param votersToBe before stage `PROMOTING`, the desired voting nodes; from then on, those sent to the promoted node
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
    /// The reason text for the election held when a hibernated (stopped) replica set starts again. That election
    /// runs as an ordinary `FAILOVER`, and only this text distinguishes it.
    public static final String WAKING = "the set wakes from hibernation";

    /// Whether to report this election to users as a change of master. True for failovers and switchovers, except
    /// when a hibernated replica set is just starting again.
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
