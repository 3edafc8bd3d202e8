package io.redisreplicaset.datanode.engine.state;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Tracks how long the main thread has been in its current event-loop iteration, and what it is running.
///
/// Only the main thread updates it, but any thread may read it. Updates are cheap: they need no memory fence
/// (`setOpaque`) and no extra clock reads.
public final class BusyClock {
    /// An event-loop iteration shorter than this is not reported as busy time.
    public static final long MIN_BUSY_MILLIS = 100;

    private static final long IDLE = Long.MAX_VALUE;

    /// The kind of work that keeps the main thread busy, reported as `busyWith` in the node status.
    public enum Work {
        COMMAND("command"),
        SCRIPT("script"),
        WRITING_SCRIPT("script-write"),

        /// Waiting for a failover to discard a script or transaction that ran out of memory.
        ROLLBACK("rollback");

        private final String word;

        Work(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /// Notified when the main thread serves connections again after a long gap. Called on the main thread, possibly
    /// in the middle of a request.
    public interface Listener {
        /// Called when the main thread is responsive again, after `absentNanos` without reading sockets or
        /// sending heartbeats.
        void returned(long absentNanos, long nowNanos);
    }

    private final AtomicLong busySinceNanos = new AtomicLong(IDLE);
    private final AtomicLong absentSinceNanos = new AtomicLong(IDLE);
    private final AtomicReference<Work> work = new AtomicReference<>(Work.COMMAND);
    private final AtomicBoolean appliesStream = new AtomicBoolean();
    private long beganNanos = IDLE;
    private Listener listener = (_, _) -> {};

    public void onReturn(Listener newListener) {
        listener = newListener;
    }

    public void begin(long nowNanos) {
        beganNanos = nowNanos;
        busySinceNanos.setOpaque(nowNanos);
        absentSinceNanos.setOpaque(nowNanos);
    }

    /// Ends the timing of an event-loop iteration.
    ///
    /// @return its duration in milliseconds; 0 if it was too short to count as busy
    public long end(long nowNanos) {
        long millis = millisSince(beganNanos, nowNanos);
        markResponsive(nowNanos);
        begin(IDLE);
        return millis;
    }

    /// Records that the main thread is serving connections again, and first notifies the listener of any long gap.
    public void markResponsive(long nowNanos) {
        long since = absentSinceNanos.getPlain();
        if (since == IDLE) {
            return;
        }
        absentSinceNanos.setOpaque(nowNanos);
        if (nowNanos - since >= MILLISECONDS.toNanos(MIN_BUSY_MILLIS)) {
            listener.returned(nowNanos - since, nowNanos);
        }
    }

    /// Measures the main thread's busy time from `nanos` on. Used to time a long script separately from other work
    /// in the same event-loop iteration.
    public void countFrom(long nanos) {
        busySinceNanos.setOpaque(nanos);
    }

    public void work(Work current) {
        work.setOpaque(current);
    }

    public Work work() {
        return work.getOpaque();
    }

    public void appliesStream(boolean applies) {
        appliesStream.setOpaque(applies);
    }

    /// Whether the running command came from the upstream.
    public boolean appliesStream() {
        return appliesStream.getOpaque();
    }

    /// How long the main thread has been busy; 0 if it is not.
    public long busyMillis(long nowNanos) {
        return millisSince(busySinceNanos.getOpaque(), nowNanos);
    }

    /// How long the main thread has gone without serving connections (see [#markResponsive]). Unlike [#busyMillis],
    /// it stays 0 during a long script that regularly pauses to serve them.
    public long absentMillis(long nowNanos) {
        return millisSince(absentSinceNanos.getOpaque(), nowNanos);
    }

    private static long millisSince(long sinceNanos, long nowNanos) {
        long millis = sinceNanos == IDLE ? 0 : NANOSECONDS.toMillis(nowNanos - sinceNanos);
        return millis < MIN_BUSY_MILLIS ? 0 : millis;
    }
}
