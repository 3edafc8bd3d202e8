package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.Clock;
import io.redisreplicaset.datanode.linux.ThreadUsage;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// The machine's clocks; the monotonic one counts from the start of the process.
final class SystemClock implements Clock {
    private final long startNanos = System.nanoTime();

    /// Of the thread that made this clock.
    private final @Nullable ThreadUsage usage = usageOfThisThread();

    private ThreadUsage.Reading last = new ThreadUsage.Reading(0, 0, -1);
    private long lastNanos;
    private long waitedNanos;

    private static @Nullable ThreadUsage usageOfThisThread() {
        try {
            return new ThreadUsage();
        } catch (IOException notLinux) {
            return null;
        }
    }

    @Override
    public long unixMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long unixMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    @Override
    public long nanos() {
        return System.nanoTime() - startNanos;
    }

    @Override
    public long processorWaitNanos() {
        if (usage == null) {
            return 0;
        }
        try {
            ThreadUsage.Reading reading = usage.read();
            long now = nanos();
            waitedNanos += waitBetween(last, reading, now - lastNanos);
            last = reading;
            lastNanos = now;
        } catch (IOException | NumberFormatException unreadable) {
            // Turns seem longer by their wait.
        }
        return waitedNanos;
    }

    /// A thread that never slept wanted a processor all the time, so it waited whenever it did not run. Only that
    /// shows the wait for the host of a virtual machine, which the kernel counts for no thread.
    static long waitBetween(ThreadUsage.Reading first, ThreadUsage.Reading second, long passedNanos) {
        return second.sleeps() == first.sleeps()
                ? Math.max(0, passedNanos - (second.runNanos() - first.runNanos()))
                : second.queuedNanos() - first.queuedNanos();
    }
}
