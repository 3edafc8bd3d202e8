package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.linux.ThreadUsage;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// The machine's clocks; the monotonic one counts from the start of the process.
public final class SystemClock implements Clock {
    private final long startNanos = System.nanoTime();

    /// CPU scheduling statistics of the thread that created this clock; null outside Linux.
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
            // Ignore unreadable scheduler statistics. Time spent waiting for a CPU then counts as time that the event
            // loop was busy.
        }
        return waitedNanos;
    }

    /// Returns how long the thread waited for a CPU between two readings.
    ///
    /// If the thread never slept, this is the elapsed time minus its CPU time, which also captures VM steal time.
    /// Otherwise it is the kernel's run-queue time, which misses steal time.
    static long waitBetween(ThreadUsage.Reading first, ThreadUsage.Reading second, long passedNanos) {
        return second.sleeps() == first.sleeps()
                ? Math.max(0, passedNanos - (second.runNanos() - first.runNanos()))
                : second.queuedNanos() - first.queuedNanos();
    }
}
