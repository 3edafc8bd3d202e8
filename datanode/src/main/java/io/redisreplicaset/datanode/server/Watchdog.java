package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// `watchdog-period`: where the owner ends no turn for so long, the log gets its stack. It only looks, from a thread of
/// its own that is not there while the period is 0. Made and steered by the owner.
final class Watchdog {
    private final Thread owner = Thread.currentThread();
    private final Clock clock;
    private final LongSupplier lastTurnNanos;
    private final LogWriter log;
    private @Nullable Thread watcher;

    /// @param lastTurnNanos any thread may ask
    Watchdog(Clock clock, LongSupplier lastTurnNanos, LogWriter log) {
        this.clock = clock;
        this.lastTurnNanos = lastTurnNanos;
        this.log = log;
    }

    /// Watches with this period from now on; with 0 not at all.
    void period(long millis) {
        if (watcher != null) {
            watcher.interrupt();
            watcher = null;
        }
        if (millis > 0) {
            Stalls stalls = new Stalls(Duration.ofMillis(millis).toNanos(), clock.nanos());
            watcher = Thread.ofPlatform().daemon().name("watchdog").start(() -> watch(stalls));
        }
    }

    private void watch(Stalls stalls) {
        try {
            while (true) {
                Thread.sleep(Duration.ofNanos(stalls.quietNanos(clock.nanos())));
                // In this order: were this thread held up between the two, a turn would seem shorter and not longer.
                long now = clock.nanos();
                if (stalls.isNew(lastTurnNanos.getAsLong(), now)) {
                    report();
                }
            }
        } catch (InterruptedException replaced) {
            // Another period holds now.
        }
    }

    private void report() {
        StackTraceElement[] frames = owner.getStackTrace();
        log.warning("--- WATCHDOG TIMER EXPIRED --- All clients wait for the owner, which is here:");
        for (StackTraceElement frame : frames) {
            log.warning("\tat " + frame);
        }
    }
}
