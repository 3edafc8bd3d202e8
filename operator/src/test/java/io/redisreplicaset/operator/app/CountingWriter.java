package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// A client that increments a counter on the current master and continues after errors. A skipped number is allowed,
/// because a write whose reply was lost may have been applied. A repeated number means that an acknowledged write was
/// lost.
final class CountingWriter implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(20);
    private static final Duration RETRY = Duration.ofMillis(100);

    private final OperatedSet set;
    private final String key;
    private final String password;
    private final AtomicLong highest = new AtomicLong();
    private final Thread thread;
    private volatile String loss = "";
    private volatile boolean isOver;

    CountingWriter(OperatedSet set, String key) {
        this.set = set;
        this.key = key;
        password = UpgradeCluster.password(set);
        thread = Thread.ofPlatform().name("counter").start(this::run);
    }

    /// Looks the master up only after an error. A request to the API server costs far more than a write.
    private void run() {
        while (!isOver) {
            try {
                countOn(UpgradeCluster.masterPod(set));
            } catch (IOException | RuntimeException | AssertionError masterIsChanging) {
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private void countOn(Pod master) throws IOException {
        while (!isOver) {
            long reply = Long.parseLong(UpgradeCluster.call(master, password, "INCR", key));
            if (reply <= highest.get()) {
                loss = reply + " after " + highest.get();
            }
            highest.set(reply);
            LockSupport.parkNanos(PACE.toNanos());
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
