package io.redisreplicaset.datanode.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Addresses from Linux, without memory behind them until they are written to.
///
/// They are reserved without any right of access, which no overcommit mode charges. A system that never overcommits
/// (`vm.overcommit_memory` 2) charges what is open, so there they are opened in steps. Elsewhere all are opened at
/// once: each step waits for the kernel's lock on the addresses, which the page maker may hold for 20 ms.
final class MappedReservation implements Reservation {
    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;
    private final boolean isAllOpen;

    /// One thread, for as long as the data grow. Pages that it does not get to are made by their first write.
    private final ThreadPoolExecutor pageMaker = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(PagesAhead.SPANS),
            Thread.ofPlatform().daemon().name("page-maker").factory(),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    /// @param overcommits whether the system does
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
            return false; // `ulimit -d` counts what is open, too
        }
    }

    /// What is opened and given back are whole spans, and must be whole pages.
    static void requireFitting(int pageSize) {
        if (pageSize > Spans.SIZE) {
            throw new MemoryRefusedException(
                    "the system's pages have " + pageSize + " bytes; at most " + Spans.SIZE + " are supported");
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
    public void makeAhead(long offset, long length) {
        MemorySegment pages = segment.asSlice(offset, length);
        try {
            pageMaker.execute(() -> LinuxMemory.make(pages));
        } catch (OutOfMemoryError noThread) {
            // The system grants no more threads: the first writes make these pages.
        }
    }

    @Override
    public void giveBack(long offset, long length) {
        LinuxMemory.giveBack(segment.asSlice(offset, length));
    }

    @Override
    public void close() {
        pageMaker.close();
        arena.close();
    }
}
