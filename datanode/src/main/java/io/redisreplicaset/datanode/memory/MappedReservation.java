package io.redisreplicaset.datanode.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Address space reserved with `mmap`, which uses no memory until it is written.
///
/// The range starts out inaccessible, and is normally made writable in a single call. Repeated calls could each wait 20
/// ms for the kernel's mmap lock, which the prefault thread also takes.
///
/// With strict overcommit (`vm.overcommit_memory` 2), writable ranges count against the commit limit. There the range
/// is made writable in steps.
final class MappedReservation implements Reservation {
    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;
    private final boolean isAllOpen;

    /// The background thread that faults in pages before they are needed. It runs only while the data grows.
    /// Dropping its tasks is harmless, since the first write faults a page in anyway.
    private final ThreadPoolExecutor prefaulter = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(PagePrefaulter.SPANS),
            Thread.ofPlatform().daemon().name("page-maker").factory(),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    /// @param overcommits whether the kernel overcommits memory
    MappedReservation(long bytes, boolean overcommits) {
        requireFitting(LinuxMemory.pageSize());
        this.segment = LinuxMemory.reserve(bytes, arena);
        this.isAllOpen = overcommits && opens(segment);
    }

    private static boolean opens(MemorySegment all) {
        try {
            LinuxMemory.open(all);
            return true;
        } catch (MemoryRefusedException _) {
            return false; // the whole range may exceed `ulimit -d`, so make it writable in steps
        }
    }

    /// Rejects an OS page size above 64 KiB, because the allocator obtains and releases memory in units of 64 KiB.
    static void requireFitting(int pageSize) {
        if (pageSize > Spans.SIZE) {
            throw new MemoryRefusedException(
                    "the system's page size is " + pageSize + " bytes; at most " + Spans.SIZE + " are supported");
        }
    }

    @Override
    public MemorySegment segment() {
        return segment;
    }

    @Override
    public void open(long offset, long length) {
        if (!isAllOpen) {
            LinuxMemory.open(segment.asSlice(offset, length));
        }
    }

    @Override
    public void prefault(long offset, long length) {
        MemorySegment pages = segment.asSlice(offset, length);
        try {
            prefaulter.execute(() -> LinuxMemory.prefault(pages));
        } catch (OutOfMemoryError noThread) {
            // No thread could be started. The first writes will fault these pages in.
        }
    }

    @Override
    public void releasePages(long offset, long length) {
        LinuxMemory.releasePages(segment.asSlice(offset, length));
    }

    @Override
    public void close() {
        prefaulter.close();
        arena.close();
    }
}
