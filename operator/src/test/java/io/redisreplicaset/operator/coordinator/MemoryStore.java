package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;

/// An in-memory set record that any number of coordinators update by compare-and-swap.
final class MemoryStore {
    private SetRecord record = SetRecord.initial("1");

    synchronized SetRecord record() {
        return record;
    }

    synchronized Optional<SetRecord> save(String expectedVersion, SetRecord next) {
        if (!record.version().equals(expectedVersion)) {
            return Optional.empty();
        }
        put(next);
        return Optional.of(record);
    }

    /// Overwrites the record without a version check.
    synchronized void put(SetRecord next) {
        record = next.withVersion(String.valueOf(Long.parseLong(record.version()) + 1));
    }
}
