package io.redisreplicaset.datanode.slots;

import java.util.Optional;

/// The target's side of a migration. It may drop an incomplete copy at any time, but a complete one only on `ABORT`.
final class MigrationTarget {
    private final MasterState state;
    private final ShardData data;

    /// The last migration that this master accepted. An import inherited from an earlier master may have gaps.
    private Optional<Migration> accepted = Optional.empty();

    /// The last migration that this master took over, until `OWNED` is sent.
    private Optional<Migration> unacknowledged = Optional.empty();

    MigrationTarget(MasterState state, ShardData data) {
        this.state = state;
        this.data = data;
    }

    boolean isImporting(Migration migration) {
        return accepted.filter(migration::equals).isPresent()
                && state.record().isActiveIn(migration.version().term())
                && state.record().has(SlotRecord.Stage.IMPORTING, migration);
    }

    void onBegin(Migration migration, long neededBytes, boolean isSource) {
        Optional<MigrationFailure> refusal = refusal(migration, neededBytes, isSource);
        if (refusal.isPresent()) {
            state.send(SlotMessage.refusal(migration, refusal.get()));
            return;
        }
        accepted = Optional.of(migration);
        state.append(state.record().withPending(SlotRecord.Stage.IMPORTING, migration));
        state.send(SlotMessage.Kind.ACCEPT, migration);
    }

    private Optional<MigrationFailure> refusal(Migration migration, long neededBytes, boolean isSource) {
        SlotRecord record = state.record();
        if (isSource || record.pending().isPresent()) {
            return Optional.of(MigrationFailure.of("the target is busy with another migration"));
        }
        SlotSet importable = olderSlots(record, migration).minus(record.owners().slotsOf(record.shard()));
        if (!importable.containsAll(migration.slots())) {
            return Optional.of(MigrationFailure.of("the target knows a later owner of the slots"));
        }
        if (data.keyCount(migration.slots()) > 0) {
            return Optional.of(MigrationFailure.of("the target is still deleting an earlier copy of the slots"));
        }
        long freeBytes = Math.max(0, data.freeBytes());
        return neededBytes > freeBytes
                ? Optional.of(MigrationFailure.tooLarge(neededBytes, freeBytes))
                : Optional.empty();
    }

    /// The slots of `migration` for which `record` has not reached the migration's version.
    private static SlotSet olderSlots(SlotRecord record, Migration migration) {
        return record.owners()
                .slotsWhere(claim -> !claim.version().isBefore(migration.version()))
                .complement()
                .intersection(migration.slots());
    }

    void onEnd(Migration migration) {
        if (isImporting(migration)) {
            state.append(state.record().withPending(SlotRecord.Stage.READY, migration));
        }
    }

    void onGiven(Migration migration) {
        SlotRecord record = state.record();
        if (record.has(SlotRecord.Stage.READY, migration)) {
            state.append(record.withOwners(record.owners().after(migration)).withoutPending());
            unacknowledged = Optional.of(migration);
        } else if (isOwnershipDurable(migration)) {
            state.send(SlotMessage.Kind.OWNED, migration);
        }
    }

    /// `OWNED` lets the source delete the keys, and its next save then drops them from its disks.
    private boolean isOwnershipDurable(Migration migration) {
        return state.committed()
                        .filter(record -> olderSlots(record, migration).isEmpty())
                        .isPresent()
                && state.isSaved();
    }

    void onAbort(Migration migration) {
        SlotRecord record = state.record();
        if (record.has(SlotRecord.Stage.IMPORTING, migration) || record.has(SlotRecord.Stage.READY, migration)) {
            state.append(record.withoutPending());
        }
    }

    void fail(Migration migration, MigrationFailure cause) {
        if (state.record().has(SlotRecord.Stage.IMPORTING, migration)) {
            state.append(state.record().withoutPending());
            state.send(SlotMessage.refusal(migration, cause));
        }
    }

    /// Sends the messages that are due. A repeated `ACCEPT` is a heartbeat: the source answers it with `ABORT` if
    /// the migration has ended.
    void announce() {
        state.record().at(SlotRecord.Stage.IMPORTING).ifPresent(migration -> {
            if (isImporting(migration)) {
                state.send(SlotMessage.Kind.ACCEPT, migration);
            } else {
                fail(migration, MigrationFailure.of("the target has a new master"));
            }
        });
        state.record()
                .at(SlotRecord.Stage.READY)
                .filter(migration -> state.hasCommitted(SlotRecord.Stage.READY, migration))
                .ifPresent(migration -> state.send(SlotMessage.Kind.READY, migration));
        unacknowledged.filter(this::isOwnershipDurable).ifPresent(migration -> {
            unacknowledged = Optional.empty();
            state.send(SlotMessage.Kind.OWNED, migration);
        });
    }
}
