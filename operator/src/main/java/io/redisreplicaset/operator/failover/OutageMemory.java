package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;

/// In-memory state for reporting a failover and following it up. No election depends on it.
///
/// @param masterSign when a master last answered this coordinator
/// @param hibernatedEpoch the master's epoch when the replica set was last seen hibernated; 0 for never
/// @param promoting the last attempt seen with a target, which may still be promoted after the attempt is closed
public record OutageMemory(Optional<MasterSign> masterSign, long hibernatedEpoch, Optional<Attempt> promoting) {
    static final OutageMemory NONE = new OutageMemory(Optional.empty(), 0, Optional.empty());

    static OutageMemory hibernated(SetRecord record) {
        return new OutageMemory(
                Optional.empty(), record.master().map(MasterRecord::epoch).orElse(0L), Optional.empty());
    }

    OutageMemory with(Optional<MasterSign> sign) {
        return new OutageMemory(sign, hibernatedEpoch, promoting);
    }

    OutageMemory observing(SetRecord record) {
        Optional<Attempt> open = record.attempt().filter(attempt -> attempt.stage() == FailoverStage.PROMOTING);
        return new OutageMemory(masterSign, hibernatedEpoch, open.or(() -> promoting));
    }

    /// Whether the set is resuming from hibernation: its last master was shut down on purpose and did not fail.
    boolean isWaking(SetRecord record) {
        return record.master()
                .filter(master -> master.epoch() == hibernatedEpoch)
                .isPresent();
    }
}
