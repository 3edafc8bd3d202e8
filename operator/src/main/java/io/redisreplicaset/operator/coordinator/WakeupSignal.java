package io.redisreplicaset.operator.coordinator;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// A wakeup signal with many senders and one waiter. A signal sent before the wait is kept, and several signals
/// coalesce into one.
final class WakeupSignal {
    private final BlockingQueue<Boolean> pending = new ArrayBlockingQueue<>(1);

    void wake() {
        pending.offer(true);
    }

    /// Waits for the signal and clears it.
    ///
    /// @return false on timeout
    boolean await(Duration timeout) throws InterruptedException {
        return pending.poll(timeout.toNanos(), TimeUnit.NANOSECONDS) != null;
    }

    /// Clears a pending signal without waiting.
    void clear() {
        pending.clear();
    }

    boolean isPending() {
        return !pending.isEmpty();
    }
}
