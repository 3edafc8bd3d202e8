package io.redisreplicaset.datanode.engine.port;

/// The memory that the process uses outside the store: the Java heap, Netty's buffers, and native allocations.
public interface ProcessMemory {
    /// Reports no usage, for an engine that shares its process.
    ProcessMemory NONE = () -> 0;

    /// The bytes in use outside the data store. Cheap enough to call every millisecond.
    long usedBytes();

    /// Growth since the last [#shrink], which is probably garbage.
    default long reclaimableBytes() {
        return 0;
    }

    /// Collects garbage and returns free pages to the system, which pauses the process for some milliseconds.
    ///
    /// @param isForced do it even if it was just done and nothing has grown since
    default void shrink(boolean isForced) {}

    /// Triggers a GC once the heap grows by more than `bytes`, even during a command.
    default void limitHeapGrowth(long bytes) {}
}
