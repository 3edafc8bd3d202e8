package io.redisreplicaset.operator.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/// A client that writes unique keys until it is closed, and records which were acknowledged and when. Like an ordinary
/// client, it reconnects after an error.
final class PacedWriter implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(2);
    private static final Duration RETRY = Duration.ofMillis(10);
    private static final int CONNECT_MILLIS = 250;

    /// Longer than a switchover may hold a write.
    static final int REPLY_MILLIS = 6_000;

    /// A frozen master or a lost machine closes no connection, so only the client's timeout ends it.
    static final int SHORT_REPLY_MILLIS = 200;

    private static final Duration WARM_UP = Duration.ofSeconds(1);
    private static final int KEYS_PER_CHECK = 1_000;

    /// Unique per writer, so that a key from an earlier writer cannot hide a lost write.
    private final String prefix = "written:" + UUID.randomUUID() + ":";

    private final Supplier<HostAndPort> address;
    private final Supplier<DefaultJedisClientConfig.Builder> login;
    private final int replyMillis;
    private final List<String> acknowledged = new ArrayList<>();
    private final AtomicBoolean isOpen = new AtomicBoolean(true);
    private final Thread thread;
    private volatile Duration pace = PACE;
    private long lastAckNanos = System.nanoTime();
    private long longestGapNanos;
    private long longestGapEndNanos;
    private int lostConnections;

    /// @param address supplies the address for each connection; may throw the same exceptions as connecting
    /// @param replyMillis the reply timeout, after which the connection is considered dead
    PacedWriter(Supplier<HostAndPort> address, String password, int replyMillis) {
        this(address, () -> DefaultJedisClientConfig.builder().password(password), replyMillis);
    }

    /// @param login supplies the client configuration for each connection
    PacedWriter(Supplier<HostAndPort> address, Supplier<DefaultJedisClientConfig.Builder> login, int replyMillis) {
        this.address = address;
        this.login = login;
        this.replyMillis = replyMillis;
        this.thread = Thread.ofPlatform().name("writer").start(this::write);
    }

    private void write() {
        Jedis connection = null;
        try {
            for (int i = 0; isOpen.get(); i++) {
                String key = prefix + i;
                try {
                    connection = connection == null ? connect() : connection;
                    connection.set(key, String.valueOf(i));
                    acknowledge(key);
                    Thread.sleep(pace);
                } catch (JedisException failed) {
                    // The outcome of the write is unknown, so this key is not written again.
                    if (connection != null) {
                        countLostConnection();
                    }
                    close(connection);
                    connection = null;
                    Thread.sleep(RETRY);
                }
            }
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        } finally {
            close(connection);
        }
    }

    private static void close(@Nullable Jedis connection) {
        if (connection != null) {
            try {
                connection.close();
            } catch (JedisConnectionException broken) {
                // Closing flushes the command that failed. The socket is closed all the same.
            }
        }
    }

    private Jedis connect() {
        Jedis connection = new Jedis(
                address.get(),
                login.get()
                        .connectionTimeoutMillis(CONNECT_MILLIS)
                        .socketTimeoutMillis(replyMillis)
                        .build());
        connection.connect();
        return connection;
    }

    private synchronized void acknowledge(String key) {
        long now = System.nanoTime();
        if (now - lastAckNanos > longestGapNanos) {
            longestGapNanos = now - lastAckNanos;
            longestGapEndNanos = now;
        }
        lastAckNanos = now;
        acknowledged.add(key);
    }

    private synchronized void countLostConnection() {
        lostConnections++;
    }

    /// Returns the number of established connections that were lost.
    synchronized int reconnects() {
        return lostConnections;
    }

    synchronized int acknowledgedCount() {
        return acknowledged.size();
    }

    /// Returns the longest time without an acknowledgement since the last call, including the current gap.
    synchronized Duration takeLongestGap() {
        Duration gap = Duration.ofNanos(Math.max(longestGapNanos, System.nanoTime() - lastAckNanos));
        longestGapNanos = 0;
        return gap;
    }

    /// The time from a [System#nanoTime] to the end of the longest gap; zero if that gap ended earlier.
    synchronized Duration resumedAfter(long nanos) {
        return Duration.ofNanos(Math.max(0, longestGapEndNanos - nanos));
    }

    /// Sets the pause after each acknowledged write.
    PacedWriter pacedAt(Duration pause) {
        pace = pause;
        return this;
    }

    /// Waits until writes succeed, and discards the gaps measured so far.
    PacedWriter warmedUp() {
        try {
            await().atMost(UserSet.TIMEOUT).pollDelay(WARM_UP).until(() -> acknowledgedCount() > 0);
        } catch (ConditionTimeoutException never) {
            close();
            throw never;
        }
        takeLongestGap();
        return this;
    }

    void awaitWrite() {
        int before = acknowledgedCount();
        await("an acknowledged write").atMost(UserSet.TIMEOUT).until(() -> acknowledgedCount() > before);
    }

    /// Stops writing, and reads every acknowledged key from the current master.
    ///
    /// @return the missing keys
    List<String> lost() {
        close();
        // Retry, because the Service may briefly have no endpoint, and a short client timeout may expire.
        return await("a reply from the master")
                .atMost(UserSet.TIMEOUT)
                .ignoreException(JedisConnectionException.class)
                .until(this::missingKeys, _ -> true);
    }

    private List<String> missingKeys() {
        List<String> missing = new ArrayList<>();
        try (Jedis connection = connect()) {
            connection.getConnection().setSoTimeout(REPLY_MILLIS);
            for (List<String> keys : acknowledged.stream()
                    .gather(Gatherers.windowFixed(KEYS_PER_CHECK))
                    .toList()) {
                List<String> values = connection.mget(keys.toArray(String[]::new));
                IntStream.range(0, keys.size())
                        .filter(i -> values.get(i) == null)
                        .mapToObj(keys::get)
                        .forEach(missing::add);
            }
        }
        return missing;
    }

    @Override
    public void close() {
        isOpen.set(false);
        try {
            thread.join();
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }
}
