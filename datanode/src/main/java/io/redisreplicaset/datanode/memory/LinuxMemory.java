package io.redisreplicaset.datanode.memory;

import io.redisreplicaset.datanode.linux.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/// The Linux system calls for off-heap memory. The constants are the same on x86-64 and ARM.
@SuppressWarnings("restricted") // the data node's launcher and the tests enable native access
final class LinuxMemory {
    private static final int NO_ACCESS = 0;
    private static final int READ_WRITE = 1 | 2;
    private static final int PRIVATE_ANONYMOUS = 0x2 | 0x20;
    private static final int NO_RESERVE = 0x4000;
    private static final int DONT_NEED = 4;
    private static final int HUGE_PAGES = 14;
    private static final int NO_HUGE_PAGES = 15;
    private static final int COLD = 20;
    private static final int POPULATE_WRITE = 23;

    /// Reservations are aligned to the huge page size.
    private static final long ALIGNMENT = 2L << 20;

    private static final Path OVERCOMMIT = Path.of("/proc/sys/vm/overcommit_memory");
    private static final String NEVER_OVERCOMMIT = "2";

    private static final CFunction MMAP = new CFunction("mmap");
    private static final CFunction MUNMAP = new CFunction("munmap");
    private static final CFunction MPROTECT = new CFunction("mprotect");
    private static final CFunction MADVISE = new CFunction("madvise");
    private static final CFunction PAGE_SIZE = new CFunction("getpagesize");

    static int pageSize() {
        return PAGE_SIZE.call().asInt();
    }

    /// Reserves address space without access rights. It is unmapped when the arena closes.
    static MemorySegment reserve(long bytes, Arena owner) {
        long length = bytes + ALIGNMENT;
        CFunction.Result mapped = MMAP.call(0, length, NO_ACCESS, PRIVATE_ANONYMOUS | NO_RESERVE, -1, 0);
        long address = mapped.asLong();
        if (address == -1) {
            throw new MemoryRefusedException("cannot reserve " + bytes + " bytes of address space (errno "
                    + mapped.errno() + "): check the virtual memory limit (ulimit -v)");
        }
        long aligned = (address + ALIGNMENT - 1) & -ALIGNMENT;
        MemorySegment segment = MemorySegment.ofAddress(aligned).reinterpret(bytes, owner, _ -> unmap(address, length));
        // Huge pages would inflate a small node's RSS, and their first page fault is slow.
        advise(segment, NO_HUGE_PAGES);
        return segment;
    }

    private static void unmap(long address, long length) {
        if (MUNMAP.call(address, length).asInt() != 0) {
            throw new IllegalStateException("munmap of " + length + " bytes failed");
        }
    }

    /// Whether the kernel overcommits, so that writable mappings cost nothing until written.
    static boolean overcommits() {
        try {
            return !Files.readAllLines(OVERCOMMIT).contains(NEVER_OVERCOMMIT);
        } catch (IOException unknown) {
            return false;
        }
    }

    static void open(MemorySegment pages) {
        CFunction.Result opened = MPROTECT.call(pages.address(), pages.byteSize(), READ_WRITE);
        if (opened.asInt() != 0) {
            throw new MemoryRefusedException("cannot commit " + pages.byteSize() + " more bytes for data (errno "
                    + opened.errno() + "): check the kernel's commit limit (vm.overcommit_memory) and ulimit -d");
        }
    }

    /// Prefaults a range, with huge pages if available. Changes no data, and may take milliseconds.
    static void prefault(MemorySegment pages) {
        advise(pages, HUGE_PAGES);
        advise(pages, POPULATE_WRITE);
        // Turn huge pages off again. Otherwise the kernel could merge pages that we free later back into a huge page,
        // which would use RAM again.
        advise(pages, NO_HUGE_PAGES);
    }

    static void releasePages(MemorySegment pages) {
        // Split huge pages first, with MADV_COLD. Otherwise a partly freed huge page would still count in full against
        // the container's memory limit.
        advise(pages, COLD);
        advise(pages, DONT_NEED);
    }

    /// Calls `madvise` and ignores failures (locked pages, an old kernel), which cost only memory or speed.
    private static void advise(MemorySegment pages, int advice) {
        MADVISE.call(pages.address(), pages.byteSize(), advice);
    }

    private LinuxMemory() {}
}
