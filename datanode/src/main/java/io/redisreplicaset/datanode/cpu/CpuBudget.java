package io.redisreplicaset.datanode.cpu;

import io.redisreplicaset.datanode.linux.CpuClock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The CPU limit that background work keeps to. Thread-safe. Without a limit it reads no clock, and nothing pauses.
public final class CpuBudget {
    public static final CpuBudget OF_PROCESS = new CpuBudget();

    /// Reading the CPU clocks takes two system calls, so work may run for this long between two readings.
    private static final long READING_INTERVAL_NANOS = 500_000;

    private volatile CpuLimit limit = CpuLimit.NONE;

    /// One kind of work's part of the budget. One thread only.
    public interface Share {
        Share UNLIMITED = () -> 0;

        /// Returns how long the work must pause before it asks again; 0 if it may continue. Call it at least once per
        /// millisecond of work.
        long pauseNanos();
    }

    public CpuLimit limit() {
        return limit;
    }

    public void limit(CpuLimit newLimit) {
        limit = newLimit;
    }

    /// Returns the share of work that has a thread of its own, which must be the one that asks.
    public Share shareOfThread(BackgroundWork work) {
        return new MeteredShare(work, CpuClock::currentThreadNanos);
    }

    /// @param workNanos the time that the work has taken so far
    public Share shareOf(BackgroundWork work, LongSupplier workNanos) {
        return new MeteredShare(work, _ -> workNanos.getAsLong());
    }

    private final class MeteredShare implements Share {
        private final BackgroundWork work;
        private final ToLongFunction<CpuClock> workNanos;
        private final CpuClock clock = new CpuClock();
        private @Nullable Pacer pacer;
        private long nextReadingNanos = System.nanoTime();

        MeteredShare(BackgroundWork work, ToLongFunction<CpuClock> workNanos) {
            this.work = work;
            this.workNanos = workNanos;
        }

        @Override
        public long pauseNanos() {
            CpuLimit present = limit;
            if (present.isNone()) {
                return 0;
            }
            long nowNanos = System.nanoTime();
            if (nowNanos - nextReadingNanos < 0) {
                return 0;
            }
            Pacer.Reading reading = new Pacer.Reading(nowNanos, clock.processNanos(), workNanos.applyAsLong(clock));
            if (pacer == null) {
                pacer = new Pacer(work, reading);
            }
            long pauseNanos = pacer.pauseNanos(present, reading);
            nextReadingNanos = pauseNanos == 0 ? nowNanos + READING_INTERVAL_NANOS : nowNanos;
            // Shorter pauses would cost more wakeups, and gain nothing.
            return pauseNanos == 0 ? 0 : Math.max(pauseNanos, 2 * READING_INTERVAL_NANOS);
        }
    }
}
