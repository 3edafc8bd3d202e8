package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;

/// The `Memory` implementations on which the data structure tests run.
public enum Memories {
    CHECKED {
        @Override
        public Memory reserve() {
            return CheckedMemory.reserve();
        }
    },
    REAL {
        @Override
        public Memory reserve() {
            return Memory.reserve(Memory.DEFAULT_CAPACITY);
        }
    };

    public abstract Memory reserve();
}
