package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import java.util.Arrays;

/// Reads and writes the name of a stream consumer or consumer group. The name is the last field of their off-heap data,
/// and their sort key.
///
/// @param offset the byte offset of the name, which is stored as an int length followed by the bytes
record NamedRecordLayout(int offset) {
    byte[] name(DataReader data, int record) {
        return storedName(data, record).bytes();
    }

    StoredBytes storedName(DataReader data, int record) {
        long at = data.at(record) + offset;
        return new StoredBytes.InMemory(data, at + Integer.BYTES, data.getInt(at));
    }

    /// Allocates a consumer or consumer group off-heap, with this name and all other fields zeroed.
    int make(Memory memory, byte[] name) {
        int record = memory.allocate((long) offset + Integer.BYTES + name.length);
        long at = memory.at(record);
        memory.fill(at, offset, (byte) 0);
        memory.putInt(at + offset, name.length);
        memory.copyIn(name, 0, at + offset + Integer.BYTES, name.length);
        return record;
    }

    SeekPredicate seekTo(DataReader data, byte[] name) {
        return (_, record) -> Arrays.compareUnsigned(name(data, record), name) < 0;
    }

    /// Returns the record with this name, or 0 if there is none.
    int find(DataReader data, OptionalTree tree, byte[] name) {
        int record = tree.firstAfter(seekTo(data, name));
        return record != 0 && Arrays.equals(name(data, record), name) ? record : 0;
    }
}
