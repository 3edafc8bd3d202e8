package io.redisreplicaset.datanode.engine.port;

/// The memory that the process uses outside the store: the Java heap, Netty's buffers, and native allocations.
public interface ProcessMemory {
    /// Always reports 0 bytes. Used when the server does not have the JVM to itself.
    ProcessMemory NONE = () -> 0;

    /// The bytes in use outside the data store. Cheap enough to call every millisecond.
    long usedBytes();

    /// The part of the last [#usedBytes] that is kernel memory of sockets. Only cgroup v2 charges it to the process.
    default long socketBytes() {
        return 0;
    }

    /// Whether sockets count against the memory limit.
    default boolean chargesSockets() {
        return false;
    }

    /// Makes the next [#usedBytes] measure the sockets, which it otherwise does only a few times per second.
    default void expireSocketBytes() {}

    /// An estimate of the memory that a GC would free: the amount by which usage has grown since the last [#shrink].
    default long reclaimableBytes() {
        return 0;
    }

    /// The part of [#usedBytes] that will probably be returned within seconds, such as the JIT compiler's.
    default long transientBytes() {
        return 0;
    }

    /// Collects garbage and returns free pages to the system, which pauses the process for some milliseconds.
    ///
    /// @param isForced do it even if it was just done and nothing has grown since
    default void shrink(boolean isForced) {}

    /// Records that objects which survived the last [#shrink] may have become garbage.
    default void expectGarbage() {}

    /// Triggers a GC once the heap grows by more than `bytes`, even during a command.
    default void limitHeapGrowth(long bytes) {}
}
