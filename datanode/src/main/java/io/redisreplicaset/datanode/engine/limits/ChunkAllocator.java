package io.redisreplicaset.datanode.engine.limits;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Decides where a chunk of a large request, reply or change goes:
///
/// 1. To memory, while chunks take less than half of what is spare. A chunk cannot move later, so the other half is
///    left for the data and the heap of the same request.
/// 2. To disk, up to the size of the memory limit. Work that must not stop may take twice that.
/// 3. To whatever memory its [Priority] can obtain.
public final class ChunkAllocator {
    /// The store's allocator shares only whole spans, so smaller chunks come from Netty's pool.
    private static final int MIN_STORE_BYTES = 48 * 1024;

    /// Chunks leave this much of the store's address space, which the running command may have counted on.
    private static final long KEPT_ADDRESS_BYTES = 16 << 20;

    /// Below this total, chunks may use the reserve for reads, so that ordinary replies never wait for the disk.
    private static final long USUAL_BYTES = 2 << 20;

    /// Chunks of a write leave this many times their size spare, because the data grows with them.
    private static final int KEPT_FOR_WRITES = 4;

    private final MemoryUse use;
    private final MemoryPressure pressure;
    private final Keyspace keyspace;
    private final ByteBufAllocator pool;

    /// I/O threads and the AOF's disk thread release chunks too.
    private final AtomicLong memoryBytes = new AtomicLong();

    public ChunkAllocator(MemoryUse use, MemoryPressure pressure, Keyspace keyspace, ByteBufAllocator pool) {
        this.use = use;
        this.pressure = pressure;
        this.keyspace = keyspace;
        this.pool = pool;
    }

    @Nullable
    SharedBytes store(byte[] bytes, int offset, int length, Priority priority) {
        SharedBytes chunk = prefersMemory(length, priority) ? inMemory(bytes, offset, length) : null;
        if (chunk == null && length <= diskAllowanceBytes(priority)) {
            chunk = use.spill().store(bytes, offset, length);
        }
        // Sending the output takes buffers too, and must not make a poll close its client.
        long sendingBytes = use.budget().marginBytes() / (priority == Priority.CLIENT ? 2 : 1);
        if (chunk == null && pressure.obtain(length + sendingBytes, true, priority)) {
            chunk = inMemory(bytes, offset, length);
        }
        return chunk;
    }

    private boolean prefersMemory(int length, Priority priority) {
        long total = memoryBytes.get() + length;
        return pressure.hasSpare(priority == Priority.CLIENT ? total : KEPT_FOR_WRITES * total)
                || (total <= USUAL_BYTES
                        && use.freeBytes() >= length + use.budget().marginBytes());
    }

    private long diskAllowanceBytes(Priority priority) {
        return use.budget().limitBytes() * (priority == Priority.CLIENT ? 1 : 2)
                - use.spill().bytes();
    }

    boolean fitOnDisk(long bytes, Priority priority) {
        return bytes <= diskAllowanceBytes(priority) && use.spill().hasSpace(bytes);
    }

    private SharedBytes inMemory(byte[] bytes, int offset, int length) {
        Memory store = keyspace.memory();
        SharedBytes run = length >= MIN_STORE_BYTES && store.takenBytes() + KEPT_ADDRESS_BYTES < store.capacity()
                ? allocateDetached(length)
                : null;
        if (run != null) {
            run.copyIn(bytes, offset, 0, length);
            return counted(run.asByteBuffer(), run::release);
        }
        use.reserved(length);
        ByteBuf pooled = pool.directBuffer(length, length).writeBytes(bytes, offset, length);
        return counted(pooled.nioBuffer(), pooled::release);
    }

    private SharedBytes counted(ByteBuffer view, Runnable release) {
        int length = view.remaining();
        memoryBytes.addAndGet(length);
        return SharedBytes.chunk(view, () -> {
            memoryBytes.addAndGet(-length);
            release.run();
        });
    }

    /// Allocates memory in the store that no key owns; null if its address space is full.
    @Nullable
    SharedBytes allocateDetached(int length) {
        try {
            return keyspace.allocateDetached(length);
        } catch (MemoryRefusedException _) {
            return null;
        }
    }
}
