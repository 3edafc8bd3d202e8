package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The kernel's clocks of CPU time. Linux only; each object belongs to one thread.
public final class CpuClock {
    private static final int PROCESS = 2;
    private static final int CURRENT_THREAD = 3;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// A holder class that looks up the libc functions on first use. Doing so at startup would make the main thread
    /// wait for another thread, which is initializing native calls.
    private static final class Calls {
        static final CFunction GET_TIME = new CFunction("clock_gettime");
        static final CFunction SLEEP = new CFunction("clock_nanosleep");
    }

    private final MemorySegment timespec = Arena.ofAuto().allocate(JAVA_LONG, 2);

    public long processNanos() {
        return read(PROCESS);
    }

    public long currentThreadNanos() {
        return read(CURRENT_THREAD);
    }

    /// Returns the CPU time of a thread of this process, or 0 if it has exited.
    public long threadNanos(int threadId) {
        // The clock ID that pthread_getcpuclockid(3) returns, which is part of the kernel's ABI.
        return read(~threadId << 3 | 6);
    }

    /// Blocks until the process has used this much more CPU time. An idle process is never woken. The kernel checks
    /// on each scheduler tick, so the wakeup can be up to 10 ms late.
    ///
    /// @return false if the sleep ended early
    public boolean awaitProcessUse(long nanos) {
        putTimespec(timespec, 0, nanos);
        return Calls.SLEEP.call(PROCESS, 0, timespec.address(), 0).asInt() == 0;
    }

    private long read(int clockId) {
        return Calls.GET_TIME.call(clockId, timespec.address()).asInt() == 0
                ? timespec.getAtIndex(JAVA_LONG, 0) * NANOS_PER_SECOND + timespec.getAtIndex(JAVA_LONG, 1)
                : 0;
    }

    /// Writes element `index` of an array of `struct timespec`.
    static void putTimespec(MemorySegment array, long index, long nanos) {
        array.setAtIndex(JAVA_LONG, 2 * index, nanos / NANOS_PER_SECOND);
        array.setAtIndex(JAVA_LONG, 2 * index + 1, nanos % NANOS_PER_SECOND);
    }
}
