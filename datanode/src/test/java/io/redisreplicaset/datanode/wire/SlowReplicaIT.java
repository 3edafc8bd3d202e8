package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/// A master must not time out a replica on a slow network as long as that replica keeps reading.
final class SlowReplicaIT {
    private static final int BYTES = 24 * 1024 * 1024;

    /// The snapshot is read in this many chunks, each after a pause. Half of them take longer than `repl-timeout`.
    private static final int PIECES = 32;

    private static final Duration PAUSE = Duration.ofMillis(150);

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest(name = "repl-diskless-sync {0}, transport {1}")
    @CsvSource({"yes,epoll", "no,epoll", "yes,io_uring", "no,io_uring", "no,nio"})
    void a_full_sync_that_makes_progress_is_not_aborted_by_repl_timeout(String diskless, String transport)
            throws IOException {
        try (Server master = Program.NODE.start(
                        directory,
                        "master",
                        "--repl-diskless-sync",
                        diskless,
                        "--transport",
                        transport,
                        "--repl-timeout",
                        "2",
                        // No pings, so the stream starts with the test's write however long the full sync takes.
                        "--repl-ping-replica-period",
                        "3600");
                Jedis client = master.client();
                Wire replica = master.wire()) {
            byte[] value = new byte[BYTES];
            new Random(1).nextBytes(value);
            client.set(SafeEncoder.encode("key"), value);
            replica.callText("REPLCONF", "capa", "eof", "capa", "psync2");
            replica.send("PSYNC", "?", "-1");
            assertThat(replica.readText()).startsWith("FULLRESYNC ");
            int read = 0;
            for (int i = 0; i < PIECES; i++) {
                Awaitility.await().pollDelay(PAUSE).until(() -> true);
                read += replica.readBytes(BYTES / PIECES).length;
                if (i < PIECES / 2) {
                    // The replica sends nothing: reading alone keeps the link alive.
                    assertThat(client.info("replication"))
                            .containsPattern("slave0:.*,state=(send_bulk|wait_bgsave),offset=0,lag=0");
                } else {
                    // The second half may already be in the socket buffers. The master then waits for an ack, or for
                    // the keepalive newlines that a real replica sends until it can ack.
                    replica.sendText("\n");
                }
            }
            // The remaining bytes are RDB overhead: header, aux fields and checksum. The ack brings the replica online.
            replica.readBytes(BYTES - read);
            replica.everythingWithin(Duration.ofMillis(100));
            replica.send("REPLCONF", "ACK", "0");
            Awaitility.await().until(() -> client.info("replication").contains("state=online"));
            client.set("after", "value");
            assertThat(new String(replica.readBytes(23), StandardCharsets.US_ASCII))
                    .isEqualTo("*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n");
            assertThat(master.log()).doesNotContain("Disconnecting timedout replica");
        }
    }
}
