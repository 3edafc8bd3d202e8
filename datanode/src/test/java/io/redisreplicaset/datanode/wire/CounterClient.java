package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/// A client that increments its own counter in a loop. Each reply must be the previous reply plus one, which exposes
/// any lost, duplicated or reordered write.
final class CounterClient {
    private final Queue<String> miscounts = new ConcurrentLinkedQueue<>();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final String name;
    private final Thread thread;
    private volatile boolean isOver;
    private volatile long count;
    private volatile long longestGapNanos;

    /// @param increments sends one or more increments and returns their replies
    CounterClient(String name, Callable<long[]> increments) {
        this.name = name;
        thread = Thread.ofPlatform().daemon().start(() -> run(increments));
    }

    private void run(Callable<long[]> increments) {
        long answeredNanos = System.nanoTime();
        while (!isOver) {
            try {
                long[] replies = increments.call();
                long now = System.nanoTime();
                longestGapNanos = count == 0 ? 0 : Math.max(longestGapNanos, now - answeredNanos);
                answeredNanos = now;
                for (long reply : replies) {
                    if (reply != count + 1) {
                        miscounts.add(reply + " behind " + count);
                    }
                    count = reply;
                }
            } catch (Exception failed) {
                errors.add(failed.toString());
            }
            // Leave CPU time for the data nodes.
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
    }

    /// Waits until the counter has advanced by more than 20, or more than 20 errors have occurred.
    void awaitProgress() {
        long before = count;
        SentinelClients.await(() -> count > before + 20 || errors.size() > 20);
    }

    /// @param maxErrors the number of client errors to tolerate
    void stop(int maxErrors) throws InterruptedException {
        isOver = true;
        thread.join();
        System.out.printf(
                "figure: %s: %d writes, %d errors, longest gap %d ms%n",
                name, count, errors.size(), Duration.ofNanos(longestGapNanos).toMillis());
        assertThat(errors).as("errors of %s", name).hasSizeLessThanOrEqualTo(maxErrors);
        assertThat(miscounts).as("replies to %s", name).isEmpty();
    }

    long count() {
        return count;
    }
}
