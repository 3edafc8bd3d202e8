package io.redisreplicaset.operator.app;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.exceptions.JedisException;

/// An application that increments a counter through a pool and never tries again. Each reply must be the number behind
/// the last: so a write that is lost or doubled shows at once.
@SuppressWarnings("deprecation") // JedisPool is what applications have
final class PooledCounter implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(2);
    private static final int MOST_COMPLAINTS = 100;

    private final JedisPool pool;
    private final Thread thread;
    private final List<String> complaints = new ArrayList<>();
    private volatile boolean isOver;
    private volatile long count;
    private long answeredNanos = System.nanoTime();
    private long longestGapNanos;

    PooledCounter(JedisPool pool) {
        this.pool = pool;
        thread = Thread.ofPlatform().name("counter").start(this::run);
    }

    private void run() {
        while (!isOver) {
            try (Jedis jedis = pool.getResource()) {
                answered(jedis.incr("counter"));
            } catch (JedisException failed) {
                complain(failed.toString());
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    private synchronized void answered(long reply) {
        long now = System.nanoTime();
        longestGapNanos = Math.max(longestGapNanos, now - answeredNanos);
        answeredNanos = now;
        if (reply != count + 1) {
            complain(reply + " behind " + count);
        }
        count = reply;
    }

    private synchronized void complain(String what) {
        if (complaints.size() < MOST_COMPLAINTS) {
            complaints.add(what);
        }
    }

    long count() {
        return count;
    }

    /// Errors, and replies that were not the next number.
    synchronized List<String> complaints() {
        return List.copyOf(complaints);
    }

    /// The longest time between two replies since the last call, up to one that comes after this call.
    Duration takeLongestGap() {
        long before = count;
        await().atMost(OperatedSet.PATIENCE).until(() -> count != before);
        synchronized (this) {
            Duration gap = Duration.ofNanos(longestGapNanos);
            longestGapNanos = 0;
            return gap;
        }
    }

    @Override
    public void close() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
        pool.close();
    }
}
