package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;

/// What the operator remembers in order to report a failover and act after it. No election depends on this state.
///
/// @param masterSign when a master last replied to this operator
/// @param hibernatedEpoch the master's epoch (election term) when the replica set was last seen hibernated; 0 for never
/// @param promoting the last election that chose a winner; that node may become master even after the election is
///     aborted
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
