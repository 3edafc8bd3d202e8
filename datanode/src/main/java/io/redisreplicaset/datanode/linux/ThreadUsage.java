package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/// What the kernel has counted of one thread: the one that makes this, and that alone may read it. The numbers are the
/// same on x86-64 and on ARM.
public final class ThreadUsage {
    private static final int CLOCK_THREAD_CPUTIME_ID = 3;
    private static final int RUSAGE_THREAD = 1;

    /// A `struct rusage` is so many longs, and `ru_nvcsw` the last but one.
    private static final int RUSAGE_LONGS = 18;

    /// All count from the start of the thread.
    ///
    /// @param runNanos on a processor; in a virtual machine, less what the host took away meanwhile
    /// @param queuedNanos ready to run, behind other threads of this machine
    /// @param sleeps how often it gave its processor away by itself: for a lock, a disk, a garbage collection
    public record Reading(long runNanos, long queuedNanos, long sleeps) {}

    /// Linked at the first reading. When the node starts, another thread prepares calls of C, and the owner has other
    /// work.
    private static final class Calls {
        static final CFunction CLOCK_GET_TIME = new CFunction("clock_gettime");
        static final CFunction GET_USAGE = new CFunction("getrusage");
    }

    /// Time on a processor as of the last tick, time waiting for one, number of slices.
    private final RandomAccessFile schedulerStats;

    private final MemorySegment answer = Arena.ofAuto().allocate(JAVA_LONG, RUSAGE_LONGS);
    private final byte[] line = new byte[64];

    /// @throws IOException the system is not Linux
    public ThreadUsage() throws IOException {
        schedulerStats = new RandomAccessFile("/proc/thread-self/schedstat", "r");
    }

    public Reading read() throws IOException {
        Calls.CLOCK_GET_TIME.call(CLOCK_THREAD_CPUTIME_ID, answer.address());
        long runNanos = answer.getAtIndex(JAVA_LONG, 0) * 1_000_000_000 + answer.getAtIndex(JAVA_LONG, 1);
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
