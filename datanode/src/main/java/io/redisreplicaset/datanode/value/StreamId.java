package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.SeekPredicate;

/// A stream entry id: a timestamp and a sequence number within that millisecond, both unsigned.
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {
    public static final StreamId FIRST = new StreamId(0, 0);
    public static final StreamId LAST = new StreamId(-1, -1);

    /// Bytes that an id takes in memory.
    static final int SIZE = 16;

    static StreamId read(DataReader data, long at) {
        return new StreamId(data.getLong(at), data.getLong(at + Long.BYTES));
    }

    /// Writes this id to the off-heap address `at`. The caller must first call `willWrite`, so that a running
    /// snapshot keeps the old bytes.
    void write(Memory memory, long at) {
        memory.putLong(at, millis);
        memory.putLong(at + Long.BYTES, sequence);
    }

    @Override
    public int compareTo(StreamId other) {
        int byTime = Long.compareUnsigned(millis, other.millis);
        return byTime == 0 ? Long.compareUnsigned(sequence, other.sequence) : byTime;
    }

    public boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    public boolean isBefore(StreamId other) {
        return compareTo(other) < 0;
    }

    /// The id right after this one. After [#LAST] there is none.
    public StreamId next() {
        return sequence == -1 ? new StreamId(millis + 1, 0) : new StreamId(millis, sequence + 1);
    }

    /// The id right before this one. Before [#FIRST] there is none.
    public StreamId previous() {
        return sequence == 0 ? new StreamId(millis - 1, -1) : new StreamId(millis, sequence - 1);
    }

    /// Returns a B+ tree search predicate for the position just before this id. The tree's entries must start with
    /// a stream id.
    SeekPredicate seekBefore(DataReader data) {
        return (time, record) -> compare(data, time, record) < 0;
    }

    /// Returns a predicate that seeks to just after this id.
    SeekPredicate seekAfter(DataReader data) {
        return (time, record) -> compare(data, time, record) <= 0;
    }

    private int compare(DataReader data, long time, int record) {
        return time == millis
                ? Long.compareUnsigned(data.getLong(data.at(record) + Long.BYTES), sequence)
                : Long.compareUnsigned(time, millis);
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }
}
