package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/// Kernel scheduling statistics of the thread that creates this object; only that thread may read them. The constants
/// are the same on x86-64 and ARM.
public final class ThreadUsage {
    private static final int RUSAGE_THREAD = 1;

    /// The size of `struct rusage` in longs. `ru_nvcsw` is the second to last.
    private static final int RUSAGE_LONGS = 18;

    /// Totals since the thread started.
    ///
    /// @param runNanos CPU time, excluding steal time in a virtual machine
    /// @param queuedNanos time spent waiting in the run queue
    /// @param sleeps voluntary context switches, for example for a lock, disk I/O or garbage collection
    public record Reading(long runNanos, long queuedNanos, long sleeps) {}

    /// A holder class that looks up the libc functions on first use. Doing so at startup would make the main thread
    /// wait for another thread, which is initialising native calls.
    private static final class Calls {
        static final CFunction GET_USAGE = new CFunction("getrusage");
    }

    /// The thread's `schedstat` file: CPU time as of the last tick, run queue wait time, number of time slices.
    private final RandomAccessFile schedulerStats;

    private final CpuClock clock = new CpuClock();
    private final MemorySegment answer = Arena.ofAuto().allocate(JAVA_LONG, RUSAGE_LONGS);
    private final byte[] line = new byte[64];

    /// @throws IOException the system is not Linux
    public ThreadUsage() throws IOException {
        schedulerStats = new RandomAccessFile("/proc/thread-self/schedstat", "r");
    }

    public Reading read() throws IOException {
        long runNanos = clock.currentThreadNanos();
        Calls.GET_USAGE.call(RUSAGE_THREAD, answer.address());
        return new Reading(runNanos, queuedNanos(), answer.getAtIndex(JAVA_LONG, RUSAGE_LONGS - 2));
    }

    private long queuedNanos() throws IOException {
        schedulerStats.seek(0);
        int length = Math.max(0, schedulerStats.read(line));
        String[] fields = new String(line, 0, length, StandardCharsets.US_ASCII).split(" ", -1);
        return fields.length > 1 ? Long.parseLong(fields[1]) : 0;
    }
}
