package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.linux.ProcSelf;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/// The CPU time used by this process, as reported by the OS.
///
/// @param system the kernel time; zero if only the total is known
record CpuTime(Duration user, Duration system) {
    /// Linux reports CPU time in ticks of 1/100 s on any machine.
    private static final long MILLIS_PER_TICK = 10;

    /// The index of `utime` among the fields after the parenthesized process name: see proc(5).
    private static final int USER_FIELD = 11;

    static CpuTime now() {
        try {
            String line = ProcSelf.read("stat");
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
            return new CpuTime(ticks(fields[USER_FIELD]), ticks(fields[USER_FIELD + 1]));
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException notLinux) {
            Duration all = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
            return new CpuTime(all, Duration.ZERO);
        }
    }

    static CpuTime ofThisThread() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (!threads.isCurrentThreadCpuTimeSupported()) {
            return new CpuTime(Duration.ZERO, Duration.ZERO);
        }
        long user = threads.getCurrentThreadUserTime();
        long all = threads.getCurrentThreadCpuTime();
        return new CpuTime(Duration.ofNanos(user), Duration.ofNanos(Math.max(0, all - user)));
    }

    private static Duration ticks(String text) {
        return Duration.ofMillis(Long.parseLong(text) * MILLIS_PER_TICK);
    }
}
