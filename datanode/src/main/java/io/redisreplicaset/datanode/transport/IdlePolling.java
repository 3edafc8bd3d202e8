package io.redisreplicaset.datanode.transport;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.linux.BusyPoll;
import io.redisreplicaset.datanode.linux.PollBackoff;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/// Looks for more work before the event loop goes to sleep. A sleep and wakeup cost about 10 microseconds of CPU, half
/// of it on the sender, so either of these is cheaper when requests arrive often:
///
/// - A busy poll, which adds no latency.
/// - A pause that no request interrupts, after which one poll finds several. [ReadCoalescing] says when it is allowed.
final class IdlePolling {
    static final long BUSY_POLL_NANOS = 20_000;

    /// The requested length of a pause. Linux extends it by [#TIMER_SLACK_NANOS].
    static final long PAUSE_NANOS = 20_000;

    static final long TIMER_SLACK_NANOS = 50_000;

    private final IntSupplier poll;
    private final LongConsumer pause;
    private final BusyPoll busyPoll;
    private final PollBackoff pauseBackoff = new PollBackoff();

    /// @param poll processes the ready events without blocking, and returns their number
    /// @param pause blocks for the given nanoseconds
    IdlePolling(Clock clock, IntSupplier poll, LongConsumer pause) {
        this.busyPoll = new BusyPoll(clock::nanos, BUSY_POLL_NANOS, () -> poll.getAsInt() > 0);
        this.poll = poll;
        this.pause = pause;
    }

    /// Returns whether any event was found and processed.
    ///
    /// @param nanos the time until the next timer is due
    boolean run(long nanos, boolean mayPause) {
        if (mayPause && nanos >= PAUSE_NANOS + TIMER_SLACK_NANOS && pauseBackoff.isWorthTrying()) {
            return poll.getAsInt() > 0 || pauseAndPoll();
        }
        return nanos >= BUSY_POLL_NANOS && busyPoll.run();
    }

    private boolean pauseAndPoll() {
        pause.accept(PAUSE_NANOS);
        int events = poll.getAsInt();
        // A pause pays only if it saves a wakeup, so one event is not enough.
        if (events > 1) {
            pauseBackoff.recordHit();
        } else {
            pauseBackoff.recordMiss();
        }
        return events > 0;
    }
}
