package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Appends 0, 1, 2 and so on to a list, through failovers, and records when each number was sent and known to be
/// written. Other commands in the same transaction give a replay more kinds of write.
public final class NumberedWriter implements AutoCloseable {
    private static final String LIST = "numbers";
    private static final long PAUSE_NANOS = 2_000_000;

    /// The archive's precision.
    private static final long MAX_MISSING_MILLIS = 1_000;

    private final int port;
    private final List<Long> sentMillis = new ArrayList<>();
    private final List<Long> writtenMillis = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread;
    private volatile boolean ends;

    /// @param port of a set that loses no acknowledged write
    public NumberedWriter(int port) {
        this.port = port;
        this.thread = Thread.ofPlatform().daemon().name("writer").start(this::run);
    }

    private void run() {
        while (!ends) {
            try (NodeConnection open = TestNodeClient.open(port)) {
                while (!ends) {
                    write(open, writtenMillis.size());
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (IOException unknownOutcome) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /// The script does nothing if an earlier attempt has succeeded.
    private void write(NodeConnection open, int number) throws IOException {
        if (sentMillis.size() == number) {
            sentMillis.add(System.currentTimeMillis());
        }
        String reply = TestNodeClient.ask(open, "EVAL", """
                local n = tonumber(ARGV[1])
                if redis.call('LLEN', KEYS[1]) == n then
                  redis.call('RPUSH', KEYS[1], n)
                  redis.call('SELECT', n % 3)
                  redis.call('HINCRBY', 'hash', n % 7, n)
                  redis.call('ZADD', 'zset', n, n % 11)
                  redis.call('SADD', 'set', n, n + 1)
                  redis.call('SPOP', 'set')
                  redis.call('XADD', 'stream', 'MAXLEN', 5, '*', 'n', n)
                  redis.call('SET', 'ttl:' .. n % 13, n, 'EX', 86400)
                end
                return redis.status_reply('OK')""", "1", LIST, Integer.toString(number));
        if (!reply.equals("OK")) {
            throw new IOException(reply);
        }
        writtenMillis.add(System.currentTimeMillis());
    }

    public void awaitMore(int writes) {
        int wanted = writtenMillis.size() + writes;
        await().atMost(Duration.ofMinutes(2)).until(() -> writtenMillis.size() >= wanted);
    }

    /// Returns how many numbers a server has, which must be a prefix of those written.
    public static int prefixLength(NodeConnection server) throws IOException {
        int length = Integer.parseInt(TestNodeClient.ask(server, "LLEN", LIST));
        for (int from = 0; from < length; from += 100) {
            int to = Math.min(from + 100, length);
            assertThat(TestNodeClient.ask(server, "LRANGE", LIST, Integer.toString(from), Integer.toString(to - 1)))
                    .isEqualTo(IntStream.range(from, to)
                            .mapToObj(Integer::toString)
                            .collect(Collectors.joining(" ")));
        }
        return length;
    }

    /// Checks that a prefix has no write from after a time, and lacks none from more than a second before it.
    ///
    /// A stall only adds to the margins, because the master stamps a write between its request and its reply.
    /// `SegmentWriterTest` checks the precision in virtual time.
    ///
    /// @return how long before that time the first missing write was acknowledged; 0 if it was not
    public long verify(int length, long millis) {
        if (length > 0) {
            assertThat(sentMillis.get(length - 1)).as("the last restored write").isLessThanOrEqualTo(millis);
        }
        long missingMillis = missingMillis(length, millis);
        assertThat(missingMillis).as("the first missing write").isLessThanOrEqualTo(MAX_MISSING_MILLIS);
        return missingMillis;
    }

    /// The time from the acknowledgement of the first write after a prefix until `millis`.
    public long missingMillis(int length, long millis) {
        return length < writtenMillis.size() ? Math.max(0, millis - writtenMillis.get(length)) : 0;
    }

    @Override
    public void close() {
        ends = true;
        await().atMost(Duration.ofMinutes(1)).until(() -> !thread.isAlive());
    }
}
