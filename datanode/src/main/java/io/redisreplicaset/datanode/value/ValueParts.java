package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.ListpackBatch;

/// The objects that all collection values share: off-heap memory, the hash function and the encoding limits.
///
/// @param scratch the reusable buffer that [#elements] returns
public record ValueParts(Memory memory, KeyHash hashing, EncodingLimits limits, ListpackBatch scratch) {
    public ValueParts(Memory memory, KeyHash hashing, EncodingLimits limits) {
        this(memory, hashing, limits, new ListpackBatch());
    }

    /// Returns an empty buffer for encoding `count` listpack elements of `bytes` bytes in total. The next call may
    /// reuse the buffer.
    ListpackBatch elements(long count, long bytes) {
        return scratch.reusedFor(count, bytes);
    }
}
