package io.redisreplicaset.operator.sim.slots;

import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An offset in a shard's replication stream, with the record and the data at that offset.
final class StreamEntry {
    /// A client's write: it appends a unique character to one of the [World#KEYS] keys.
    record Write(int key, char value) {}

    final @Nullable StreamEntry parent;
    final SlotRecord record;
    final SlotSet served;
    /// The value of each key; empty if the key does not exist.
    final List<String> values;

    final Optional<Write> write;

    private StreamEntry(@Nullable StreamEntry parent, SlotRecord record, List<String> values, Optional<Write> write) {
        this.parent = parent;
        this.record = record;
        this.served = parent != null && parent.record.equals(record) ? parent.served : record.served();
        this.values = values;
        this.write = write;
    }

    static StreamEntry empty(int shard) {
        return new StreamEntry(null, SlotRecord.absent(shard), Collections.nCopies(World.KEYS, ""), Optional.empty());
    }

    StreamEntry then(SlotRecord next) {
        return new StreamEntry(this, next, values, Optional.empty());
    }

    StreamEntry then(Write next) {
        return new StreamEntry(this, record, with(next.key, values.get(next.key) + next.value), Optional.of(next));
    }

    StreamEntry thenSet(int key, String value) {
        return new StreamEntry(this, record, with(key, value), Optional.empty());
    }

    private List<String> with(int key, String value) {
        List<String> next = new ArrayList<>(values);
        next.set(key, value);
        return next;
    }

    /// The entries from this one back to `earlier`, both included. Empty if this stream lacks `earlier`.
    List<StreamEntry> backTo(StreamEntry earlier) {
        List<StreamEntry> path = new ArrayList<>();
        for (StreamEntry entry = this; entry != null; entry = entry.parent) {
            path.add(entry);
            if (entry.equals(earlier)) {
                return List.copyOf(path);
            }
        }
        return List.of();
    }
}
