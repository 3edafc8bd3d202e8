package io.redisreplicaset.datanode.engine;

/// How a process divides the memory that it may use, so that it stays within it: a process that does not is killed,
/// and takes its data with it. Only a `maxmemory` that was set too high, and [#ceilingBytes], go beyond the shares.
///
/// ```
///   | heap | buffers | JVM |                  the rest                      |
///                          | data: `maxmemory` | holes | held by a snapshot |
/// ```
///
/// `INFO memory` tells what each part may have: `mem_limit_heap`, `mem_limit_buffers`, `mem_limit_jvm`, and
/// `mem_limit_data` for the rest.
///
/// @param systemBytes what the machine, or the container, has for this process
/// @param heapBytes `-Xmx`
/// @param bufferBytes `-XX:MaxDirectMemorySize`: the backlog, and what clients are sent
/// @param knowsJvmLimits false only for [#withoutJvmLimits]
public record MemoryShares(long systemBytes, long heapBytes, long bufferBytes, boolean knowsJvmLimits) {
    /// Code, classes, stacks, and what the collector needs.
    static final long JVM_BYTES = 96L << 20;

    /// An array of Java holds a little more: what is small has its place also behind the largest reply.
    private static final int MOST_REPLY_BYTES = Integer.MAX_VALUE - (64 << 20);

    /// A request that changes no more than this is never refused for it.
    private static final long LEAST_CHANGES_BYTES = 128 << 10;

    private static final long LEAST_ELEMENTS_BYTES = 1 << 20;

    private static final long LEAST_NAME_BYTES = 64 << 10;
    private static final int NAME_PART = 32;

    /// However large the heap was chosen, the data gets something.
    private static final int LEAST_PART = 8;

    public MemoryShares {
        if (knowsJvmLimits && (heapBytes <= 0 || bufferBytes <= 0)) {
            throw new IllegalArgumentException(
                    "wanted a heap and buffers, got " + heapBytes + " and " + bufferBytes + " bytes");
        }
    }

    public MemoryShares(long systemBytes, long heapBytes, long bufferBytes) {
        this(systemBytes, heapBytes, bufferBytes, true);
    }

    /// Until the process has told the size of its heap and its buffers: nothing that passes them has a limit, and the
    /// data have no [#ceilingBytes].
    static MemoryShares withoutJvmLimits(long systemBytes) {
        return new MemoryShares(systemBytes, 0, 0, false);
    }

    /// All that may wait for replicas, or in the backlog.
    public long outputBytes() {
        return knowsJvmLimits ? bufferBytes / 2 : Long.MAX_VALUE;
    }

    /// All that may wait for clients. With [#outputBytes] it leaves an eighth of the buffers for the allocator's holes.
    long clientOutputBytes() {
        return knowsJvmLimits ? bufferBytes / 8 * 3 : Long.MAX_VALUE;
    }

    /// The largest value that may come in or go out: it passes the heap and the buffers whole.
    public long valueBytes() {
        return knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 4 : Long.MAX_VALUE;
    }

    /// What one request may add to a collection. Elements are encoded, popped and moved on the heap, in more copies
    /// than a string.
    long elementsBytes() {
        return Math.max(LEAST_ELEMENTS_BYTES, valueBytes() / 2);
    }

    /// The longest name of a new key. Where it expires or is evicted, it is copied for the history, for subscribers and
    /// for clients that track it; and one step of SCAN brings a few dozen.
    long nameBytes() {
        return Math.max(LEAST_NAME_BYTES, valueBytes() / NAME_PART);
    }

    /// The largest reply: it is made on the heap and sent from the buffers.
    public int replyBytes() {
        long most = knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 3 : Integer.MAX_VALUE;
        return (int) Math.min(MOST_REPLY_BYTES, most);
    }

    /// What the changes of one script or transaction may take of the heap, here and on a replica, which keeps all of
    /// them until the last has come.
    long changesBytes() {
        return knowsJvmLimits ? Math.max(LEAST_CHANGES_BYTES, Math.min(heapBytes, bufferBytes) / 2) : Long.MAX_VALUE;
    }

    /// The same while requests that wait take so much of the heap: the two can't both have half of it.
    long changesBytes(long waitingBytes) {
        long crowding = Math.max(0, waitingBytes - heapBytes / 4) / 2 * 3;
        return Math.max(LEAST_CHANGES_BYTES, changesBytes() - crowding);
    }

    /// What data may take with all that comes with them.
    long rest() {
        return Math.max(systemBytes - heapBytes - bufferBytes - JVM_BYTES, systemBytes / LEAST_PART);
    }

    /// `maxmemory`, where the configuration names none.
    public long dataBytes() {
        return rest() / 4 * 3;
    }

    /// What the data may take with their holes and a snapshot.
    ///
    /// @param maxDataBytes `maxmemory` in force
    long mostTakenBytes(long maxDataBytes) {
        return Math.max(rest(), maxDataBytes / 4 * 5);
    }

    /// The hard limit, at which a running request gets `-OOM`. A request that adds no more than it brings never gets
    /// here. What is above [#mostTakenBytes] is borrowed from the heap and the buffers, which are seldom full.
    long ceilingBytes(long maxDataBytes) {
        return knowsJvmLimits ? mostTakenBytes(maxDataBytes) + changesBytes() : Long.MAX_VALUE;
    }

    /// What a snapshot may hold of the memory that changes while it runs.
    ///
    /// @param maxDataBytes `maxmemory` in force
    public long snapshotBytes(long maxDataBytes) {
        long holes = maxDataBytes / 10;
        return Math.max(rest() - maxDataBytes - holes, maxDataBytes / LEAST_PART);
    }

    /// The same for one that begins now: as long as there is less data, it may hold more.
    ///
    /// @param dataBytes what the data take, with their holes
    public long snapshotBytes(long maxDataBytes, long dataBytes) {
        return Math.max(snapshotBytes(maxDataBytes), (rest() - dataBytes) / 4 * 3);
    }
}
