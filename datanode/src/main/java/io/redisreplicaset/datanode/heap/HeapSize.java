package io.redisreplicaset.datanode.heap;

import io.redisreplicaset.datanode.linux.ProcessLimit;

/// The sizes of the Java heap, as of the start of the process.
///
/// `jvm.options` gives the heap more address space than it will use, so that only the memory budget limits it. A
/// `-Xmx` after those options is a hard cap.

public final class HeapSize {
    /// The `-Xmx` of `jvm.options`.
    public static final long ADDRESS_SPACE_BYTES = 28L << 30;

    private static final long JVM_MAX_BYTES = Runtime.getRuntime().maxMemory();

    /// The JVM reports `-Xmx` less a survivor space.
    private static final boolean IS_CAPPED = Math.abs(JVM_MAX_BYTES - ADDRESS_SPACE_BYTES) > (64 << 20);

    /// The size from which the bounds of long-lived objects are derived, such as the script cache and `maxclients`.
    public static final long NOMINAL_BYTES =
            IS_CAPPED ? JVM_MAX_BYTES : Math.min(JVM_MAX_BYTES, ProcessLimit.bytes() / 4);

    /// How far requests may grow the heap. A process without a limit of its own shares the machine with others.
    public static final long MAX_BYTES = !IS_CAPPED && ProcessLimit.isOwn() ? JVM_MAX_BYTES : NOMINAL_BYTES;

    private HeapSize() {}
}
