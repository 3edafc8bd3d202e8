package io.redisreplicaset.datanode.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The fallback for systems other than Linux: an arena that is fully resident for its whole lifetime.
final class ArenaReservation implements Reservation {
    private static final long ALIGNMENT = 4096;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;

    ArenaReservation(long bytes) {
        this.segment = allocate(bytes);
    }

    private MemorySegment allocate(long bytes) {
        try {
            return arena.allocate(bytes, ALIGNMENT);
        } catch (OutOfMemoryError refused) {
            arena.close();
            throw new MemoryRefusedException("cannot allocate " + bytes + " bytes of memory: lower maxmemory");
        }
    }

    @Override
    public MemorySegment segment() {
        return segment;
    }

    @Override
    public void open(long offset, long length) {
        // An arena is fully accessible from the start.
    }

    @Override
    public void releasePages(long offset, long length) {
        // An arena cannot return pages to the OS.
    }

    @Override
    public void close() {
        arena.close();
    }
}
