package io.redisreplicaset.datanode.slots;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state that the parts of a [SlotMaster] share, and the effects that they have produced.
final class MasterState {
    private final long epoch;
    private final ShardDisks disks;
    private final long soleMasterAtNanos;
    private final List<SlotEffect> effects = new ArrayList<>();

    private SlotRecord record;
    private Optional<SlotRecord> committed = Optional.empty();

    MasterState(long epoch, SlotRecord record, ShardDisks disks, long soleMasterAtNanos) {
        this.epoch = epoch;
        this.record = record;
        this.disks = disks;
        this.soleMasterAtNanos = soleMasterAtNanos;
    }

    long epoch() {
        return epoch;
    }

    /// The last record in the replication stream.
    SlotRecord record() {
        return record;
    }

    /// The last record that a majority has. Empty until this epoch's marker is committed.
    Optional<SlotRecord> committed() {
        return committed;
    }

    void commit(SlotRecord next) {
        committed = Optional.of(next);
    }

    boolean hasCommitted(SlotRecord.Stage stage, Migration migration) {
        return committed.filter(known -> known.has(stage, migration)).isPresent();
    }

    /// Whether the keys that came with the shard's slots would survive a kill of all its data nodes.
    boolean isSaved() {
        return disks.haveSaved(record);
    }

    /// Whether the leases of all earlier masters of this shard have expired.
    boolean isSoleMaster(long nowNanos) {
        return epoch == 1 || nowNanos - soleMasterAtNanos >= 0;
    }

    void append(SlotRecord next) {
        record = next;
        emit(new SlotEffect.Append(next));
    }

    void send(SlotMessage.Kind kind, Migration migration) {
        send(SlotMessage.of(kind, migration));
    }

    void send(SlotMessage message) {
        emit(new SlotEffect.Send(message));
    }

    void emit(SlotEffect effect) {
        effects.add(effect);
    }

    List<SlotEffect> takeEffects() {
        List<SlotEffect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }
}
