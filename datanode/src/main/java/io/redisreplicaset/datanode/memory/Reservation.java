package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;

/// A stretch of addresses. All calls but [#segment] come from the owner.
interface Reservation extends AutoCloseable {
    /// All of it. What is not opened must not be touched: that may end the process.
    MemorySegment segment();

    /// Makes addresses usable. They hold 0.
    ///
    /// @throws MemoryRefusedException where the system refuses
    void open(long offset, long length);

    /// Has the pages behind opened addresses made in the background, where the system can: they are needed soon.
    default void makeAhead(long offset, long length) {}

    /// Gives the memory behind opened pages back to the system. They stay usable.
    void giveBack(long offset, long length);

    /// Gives the addresses back. Whoever still uses the segment gets an exception.
    @Override
    void close();

    static Reservation of(long bytes) {
        return isMapped() ? new MappedReservation(bytes, LinuxMemory.overcommits()) : new ArenaReservation(bytes);
    }

    /// Whether this system is Linux.
    static boolean isMapped() {
        return System.getProperty("os.name", "").equals("Linux");
    }
}
