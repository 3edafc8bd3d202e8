package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// A client that increments a counter on the current master and continues after errors. A skipped number is allowed,
/// because a write whose reply was lost may have been applied. A repeated number means that an acknowledged write was
/// lost.
final class CountingWriter implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(20);

    private final AtomicLong highest = new AtomicLong();
    private final Thread thread;
    private volatile String loss = "";
    private volatile boolean isOver;

    /// @param increment sends one INCR and returns its reply
    CountingWriter(Callable<String> increment) {
        thread = Thread.ofPlatform().name("counter").start(() -> {
            while (!isOver) {
                count(increment);
                LockSupport.parkNanos(PACE.toNanos());
            }
        });
    }

    private void count(Callable<String> increment) {
        try {
            long reply = Long.parseLong(increment.call());
            if (reply <= highest.get()) {
                loss = reply + " after " + highest.get();
            }
            highest.set(reply);
        } catch (Exception | AssertionError notAcknowledged) {
            // The master is changing.
        }
    }

    /// Waits for one more acknowledged write, then asserts that no acknowledged write was lost.
    void assertNoneIsLost() {
        long before = highest.get();
        await().atMost(TIMEOUT).until(() -> highest.get() != before);
        assertThat(loss).as("a number that came again").isEmpty();
    }

    @Override
    public void close() {
        isOver = true;
        await().atMost(TIMEOUT).until(() -> !thread.isAlive());
    }
}
