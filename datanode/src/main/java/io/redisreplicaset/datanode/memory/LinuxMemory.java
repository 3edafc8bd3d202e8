package io.redisreplicaset.datanode.memory;

import io.redisreplicaset.datanode.linux.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/// The calls of Linux that the data need. Their numbers are the same on x86-64 and on ARM.
@SuppressWarnings("restricted") // the node's launcher and its tests allow native access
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

    /// What addresses are aligned to: a huge page.
    private static final long ALIGNMENT = 2L << 20;

    private static final Path OVERCOMMIT = Path.of("/proc/sys/vm/overcommit_memory");
    private static final String NEVER_OVERCOMMIT = "2";

    private static final CFunction MMAP = new CFunction("mmap");
    private static final CFunction MUNMAP = new CFunction("munmap");
    private static final CFunction MPROTECT = new CFunction("mprotect");
    private static final CFunction MADVISE = new CFunction("madvise");
    private static final CFunction PAGE_SIZE = new CFunction("getpagesize");
    private static final CFunction PAGES = new CFunction("get_phys_pages");

    static int pageSize() {
        return PAGE_SIZE.call().asInt();
    }

    /// What the machine has, whatever a container grants of it.
    static long machineBytes() {
        return PAGES.call().asLong() * pageSize();
    }

    /// Reserves addresses that can't be used yet. They go back when the arena closes.
    static MemorySegment reserve(long bytes, Arena owner) {
        long length = bytes + ALIGNMENT;
        CFunction.Result mapped = MMAP.call(0, length, NO_ACCESS, PRIVATE_ANONYMOUS | NO_RESERVE, -1, 0);
        long address = mapped.asLong();
        if (address == -1) {
            throw new MemoryRefusedException("the system refuses to reserve " + bytes + " bytes of addresses (errno "
                    + mapped.errno() + "): is there a limit on them (ulimit -v)?");
        }
        long aligned = (address + ALIGNMENT - 1) & -ALIGNMENT;
        MemorySegment segment = MemorySegment.ofAddress(aligned).reinterpret(bytes, owner, _ -> unmap(address, length));
        // Pages of 2 MiB would make a small node big, and their first touch is slow.
        advise(segment, NO_HUGE_PAGES);
        return segment;
    }

    private static void unmap(long address, long length) {
        if (MUNMAP.call(address, length).asInt() != 0) {
            throw new IllegalStateException("munmap of " + length + " bytes failed");
        }
    }

    /// Whether addresses that are open cost nothing as long as they are not written to.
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
            throw new MemoryRefusedException(
                    "the system refuses " + pages.byteSize() + " more bytes for data (errno " + opened.errno()
                            + "): it does not overcommit (vm.overcommit_memory), and all that it grants is taken");
        }
    }

    /// Has pages made where there are none, huge ones if the system has them. No byte changes. It may take
    /// milliseconds.
    static void make(MemorySegment pages) {
        advise(pages, HUGE_PAGES);
        advise(pages, POPULATE_WRITE);
        // Or the kernel would fill up again what is given back of them later.
        advise(pages, NO_HUGE_PAGES);
    }

    static void giveBack(MemorySegment pages) {
        // This splits a huge page. One that is given back in part would count as a whole against a container's limit.
        advise(pages, COLD);
        advise(pages, DONT_NEED);
    }

    /// A refusal (locked pages, a kernel that does not know the advice) costs memory or speed, and no data.
    private static void advise(MemorySegment pages, int advice) {
        MADVISE.call(pages.address(), pages.byteSize(), advice);
    }

    private LinuxMemory() {}
}
