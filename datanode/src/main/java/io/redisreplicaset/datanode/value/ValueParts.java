package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.PackedElements;

/// What all values in one memory share.
///
/// @param scratch see [#elements]
public record ValueParts(Memory memory, KeyHash hashing, PackingLimits limits, PackedElements scratch) {
    public ValueParts(Memory memory, KeyHash hashing, PackingLimits limits) {
        this(memory, hashing, limits, new PackedElements());
    }

    /// Room for so many elements of so many bytes together on their way into a row. It is good until the next call.
    PackedElements elements(long count, long bytes) {
        return scratch.reusedFor(count, bytes);
    }
}
