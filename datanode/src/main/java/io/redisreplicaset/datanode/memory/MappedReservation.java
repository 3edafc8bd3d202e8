package io.redisreplicaset.datanode.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Address space reserved with `mmap`, which uses no memory until it is written.
///
/// It is mapped without access rights, which no overcommit mode charges for. Strict accounting (`vm.overcommit_memory`
/// 2) charges for writable ranges, so there it is made writable in steps. Otherwise it is made writable at once,
/// because each step needs the kernel's mmap lock, which the prefault thread may hold for 20 ms.
final class MappedReservation implements Reservation {
    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;
    private final boolean isAllOpen;

    /// The prefault thread, alive while the data grows. Pages that it skips are faulted in by their first write.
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
            return false; // `ulimit -d` also counts writable mappings
        }
    }

    /// Requires that a span consists of whole pages, because memory is committed and released in spans.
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
