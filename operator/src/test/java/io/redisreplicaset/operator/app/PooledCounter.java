package io.redisreplicaset.operator.app;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.exceptions.JedisException;

/// A client that increments a counter through a pool and never retries. Each reply must be the previous one plus 1, so
/// a lost or duplicated write is detected immediately.
@SuppressWarnings("deprecation") // applications still use JedisPool
final class PooledCounter implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(2);
    private static final int MAX_ERRORS = 1_000;

    private final JedisPool pool;
    private final String key;
    private final Thread thread;
    private final List<String> errors = new ArrayList<>();
    private volatile boolean isOver;
    private volatile long count;
    private long acknowledged;
    private long lostOrDoubled;
    private long answeredNanos = System.nanoTime();
    private long longestGapNanos;

    /// @param key the counter's key, which must not exist yet
    PooledCounter(JedisPool pool, String key) {
        this.pool = pool;
        this.key = key;
        thread = Thread.ofPlatform().name("counter").start(this::run);
    }

    private void run() {
        while (!isOver) {
            try (Jedis jedis = pool.getResource()) {
                answered(jedis.incr(key));
            } catch (JedisException failed) {
                note(failed);
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    private synchronized void answered(long reply) {
        long now = System.nanoTime();
        longestGapNanos = Math.max(longestGapNanos, now - answeredNanos);
        answeredNanos = now;
        lostOrDoubled += Math.abs(reply - (count + 1));
        acknowledged++;
        count = reply;
    }

    private synchronized void note(JedisException error) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(error.toString());
        }
    }

    long count() {
        return count;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    /// The total deviation of the replies from the expected values. Includes writes that ran but returned an error.
    synchronized long lostOrDoubled() {
        return lostOrDoubled;
    }

    synchronized List<String> errors() {
        return List.copyOf(errors);
    }

    /// Waits for one more reply, then returns the longest gap between replies since the previous call.
    Duration takeLongestGap() {
        long before = count;
        await().atMost(OperatedSet.TIMEOUT).pollInterval(PACE).until(() -> count != before);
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
