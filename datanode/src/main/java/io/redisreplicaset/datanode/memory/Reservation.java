package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;

/// A reserved range of virtual memory. Main thread only, except for [#segment].
interface Reservation extends AutoCloseable {
    /// The whole reserved address range. Each part must be made accessible with `open` before use, or the process
    /// may crash.
    MemorySegment segment();

    /// Commits a range, which is then accessible and zero-filled.
    ///
    /// @throws MemoryRefusedException if the OS refuses
    void open(long offset, long length);

    /// Prefaults a committed range in the background, if the OS supports it.
    default void prefault(long offset, long length) {}

    /// Returns a range's physical pages to the OS. The addresses stay usable.
    void releasePages(long offset, long length);

    /// Releases the address space. Further access to the segment throws an exception.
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
