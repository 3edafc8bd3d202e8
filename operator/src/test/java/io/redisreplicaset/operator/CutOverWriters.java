package io.redisreplicaset.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// Simulates applications during a cut-over. Each writer appends increasing numbers to its own list on the source, and
/// switches to the set when the source rejects a write. The lists expose lost and duplicated writes.
@NullMarked
public final class CutOverWriters implements AutoCloseable {
    private static final int WRITERS = 4;

    /// Not database 0, to check that a resumed replication stream keeps its selected database.
    private static final String DATABASE = "3";

    private final List<Writer> writers = new ArrayList<>();
    private final Pace pace = new Pace(Duration.ofNanos(200_000));
    private volatile boolean ends;

    /// Opens an authenticated connection.
    public interface Connector {
        NodeConnection open() throws IOException;
    }

    public CutOverWriters(Connector source, Connector set) {
        for (int i = 0; i < WRITERS; i++) {
            writers.add(new Writer("writer:" + i, source, set));
        }
        writers.forEach(writer -> writer.thread.start());
    }

    private final class Writer {
        final String key;
        final Thread thread;
        final AtomicLong accepted = new AtomicLong();
        volatile long gapNanos = -1;
        volatile String failure = "";
        private long lastOkNanos;

        Writer(String key, Connector source, Connector set) {
            this.key = key;
            this.thread = Thread.ofPlatform().daemon().unstarted(() -> {
                try {
                    writeUntilRefused(source, false);
                    writeUntilRefused(set, true);
                } catch (IOException broken) {
                    failure = key + ": " + broken;
                }
            });
        }

        /// A refused write was not executed, so it is sent again.
        private void writeUntilRefused(Connector connector, boolean isLast) throws IOException {
            try (NodeConnection open = connector.open()) {
                TestNodeClient.ask(open, "SELECT", DATABASE);
                while (!ends) {
                    String reply = TestNodeClient.ask(open, "RPUSH", key, Long.toString(accepted.get()));
                    if (!reply.startsWith("-")) {
                        long now = System.nanoTime();
                        gapNanos = isLast && gapNanos < 0 ? now - lastOkNanos : gapNanos;
                        lastOkNanos = now;
                        accepted.incrementAndGet();
                    } else if (!isLast) {
                        return;
                    }
                    pace.pause();
                }
            }
        }
    }

    public Pace pace() {
        return pace;
    }

    public long accepted() {
        return writers.stream().mapToLong(writer -> writer.accepted.get()).sum();
    }

    /// Waits until all writers use the set, stops them, and checks that the set holds each accepted write exactly
    /// once.
    ///
    /// @return the longest time from a writer's last OK at the source to its first at the set
    public Duration verify(Connector set) throws IOException {
        await("all have moved")
                .atMost(Duration.ofMinutes(1))
                .until(() -> writers.stream().allMatch(writer -> writer.gapNanos >= 0 || !writer.failure.isEmpty()));
        close();
        try (NodeConnection open = set.open()) {
            TestNodeClient.ask(open, "SELECT", DATABASE);
            for (Writer writer : writers) {
                assertThat(writer.failure).isEmpty();
                assertThat(TestNodeClient.ask(open, "LLEN", writer.key)).isEqualTo(writer.accepted.toString());
                for (long from = 0; from < writer.accepted.get(); from += 100) {
                    long to = Math.min(from + 100, writer.accepted.get());
                    assertThat(TestNodeClient.ask(
                                    open, "LRANGE", writer.key, Long.toString(from), Long.toString(to - 1)))
                            .isEqualTo(LongStream.range(from, to)
                                    .mapToObj(Long::toString)
                                    .collect(Collectors.joining(" ")));
                }
            }
        }
        return Duration.ofNanos(
                writers.stream().mapToLong(writer -> writer.gapNanos).max().orElseThrow());
    }

    @Override
    public void close() {
        ends = true;
        await().atMost(Duration.ofMinutes(1))
                .until(() -> writers.stream().noneMatch(writer -> writer.thread.isAlive()));
    }
}
