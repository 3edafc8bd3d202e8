package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.topology.model.SetRecord;

/// Stores the set's record, which is replaced as a whole by compare-and-swap.
final class Store {
    private final Sim sim;
    private SetRecord record = SetRecord.initial("v0");
    private int version;

    Store(Sim sim) {
        this.sim = sim;
    }

    SetRecord record() {
        return record;
    }

    /// @return whether the write was accepted
    boolean save(String expectedVersion, SetRecord next) {
        boolean isExpected = record.version().equals(expectedVersion);
        if (!isExpected && sim.mutation().comparesVersions(next)) {
            return false;
        }
        sim.rules().recorded(record, next);
        Transition.between(record, next).ifPresent(sim.faults()::reached);
        record = next.withVersion("v" + ++version);
        sim.show(record);
        return true;
    }

    /// Resets the record, as if the resource or its status had been deleted and recreated.
    void forget() {
        sim.rules().recordIsLost();
        record = SetRecord.initial("v" + ++version);
        sim.trace().add("-", "FORGETS", "the record");
        sim.show(record);
    }

    /// Overwrites the record, as if the status had been restored from a backup.
    void restore(SetRecord old) {
        sim.rules().recordIsReplaced();
        record = old.withVersion("v" + ++version);
        sim.trace().add("-", "RESTORES", "the record of epoch", old.epoch());
        sim.show(record);
    }

    /// Returns the record that was written later.
    static SetRecord newer(SetRecord a, SetRecord b) {
        return number(b) > number(a) ? b : a;
    }

    private static int number(SetRecord record) {
        return Integer.parseInt(record.version().substring(1));
    }
}
