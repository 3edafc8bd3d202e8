package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.engine.port.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Implements `watchdog-period`: logs the main thread's stack if an event-loop iteration exceeds the period. It only
/// observes, from its own thread, which does not exist while the period is 0. Must be created and configured on the
/// main thread.
public final class Watchdog {
    private final Thread mainThread = Thread.currentThread();
    private final Clock clock;
    private final LongSupplier lastIterationNanos;
    private final LogWriter log;
    private @Nullable Thread watcher;

    /// @param lastIterationNanos when the last event-loop iteration ended; must be thread-safe
    public Watchdog(Clock clock, LongSupplier lastIterationNanos, LogWriter log) {
        this.clock = clock;
        this.lastIterationNanos = lastIterationNanos;
        this.log = log;
    }

    /// Sets the watchdog period; 0 disables the watchdog.
    public void period(long millis) {
        if (watcher != null) {
            watcher.interrupt();
            watcher = null;
        }
        if (millis > 0) {
            StallDetector stalls = new StallDetector(Duration.ofMillis(millis).toNanos(), clock.nanos());
            watcher = Thread.ofPlatform().daemon().name("watchdog").start(() -> watch(stalls));
        }
    }

    private void watch(StallDetector stalls) {
        try {
            while (true) {
                Thread.sleep(Duration.ofNanos(stalls.quietNanos(clock.nanos())));
                // Read the clock before the event loop's timestamp. In the opposite order, a pause of this thread
                // between the two reads would look like an event-loop stall.
                long now = clock.nanos();
                if (stalls.isNew(lastIterationNanos.getAsLong(), now)) {
                    report();
                }
            }
        } catch (InterruptedException replaced) {
            // The period has changed, so this thread exits.
        }
    }

    private void report() {
        StackTraceElement[] frames = mainThread.getStackTrace();
        log.warning("--- WATCHDOG TIMER EXPIRED --- The main thread is blocking all clients. Stack trace:");
        for (StackTraceElement frame : frames) {
            log.warning("\tat " + frame);
        }
    }
}
