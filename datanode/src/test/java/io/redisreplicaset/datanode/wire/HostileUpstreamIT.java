package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/// Tests upstreams that violate the replication protocol. The replica must log one error per attempt, keep its data and
/// retry.
final class HostileUpstreamIT {
    private static final String ID = "0123456789".repeat(4);

    @TempDir
    Path directory = Path.of("");

    /// The fake upstream's behavior on each connection.
    private interface Script {
        void play(Socket socket, OutputStream out) throws IOException;
    }

    /// A fake upstream that runs a script on each accepted connection.
    private static final class FakeUpstream implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

        FakeUpstream(Script script) throws IOException {
            Thread.ofVirtual().start(() -> {
                while (!listener.isClosed()) {
                    try (Socket socket = listener.accept()) {
                        socket.setSoTimeout((int) Server.TIMEOUT.toMillis());
                        script.play(socket, socket.getOutputStream());
                    } catch (IOException over) {
                        // The replica has disconnected, or the test has ended.
                    }
                }
            });
        }

        int port() {
            return listener.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }

    /// Answers the handshake up to PSYNC, which it answers with `verdict`.
    private static RequestCounter handshake(Socket socket, OutputStream out, String verdict) throws IOException {
        RequestCounter requests = new RequestCounter(socket);
        requests.await(1);
        sendText(out, "+PONG\r\n");
        requests.await(2);
        sendText(out, "+OK\r\n+OK\r\n");
        requests.await(1);
        sendText(out, verdict);
        return requests;
    }

    /// Counts requests without inspecting them.
    private static final class RequestCounter {
        private final Socket socket;
        private final ReplyParser parser = new ReplyParser(1024 * 1024);
        private byte last;

        RequestCounter(Socket socket) {
            this.socket = socket;
        }

        void await(int count) throws IOException {
            byte[] buffer = new byte[4096];
            int seen = 0;
            RespValue next = parser.next();
            while (seen < count) {
                if (next != null) {
                    seen++;
                    next = seen < count ? parser.next() : null;
                    continue;
                }
                int read = socket.getInputStream().read(buffer);
                if (read < 0) {
                    throw new IOException("gone");
                }
                parser.feed(buffer, 0, stripKeepalives(buffer, read));
                next = parser.next();
            }
        }

        /// Removes the keepalive newlines that a busy replica sends, because they are not requests.
        ///
        /// @return the number of remaining bytes, at the start of the buffer
        private int stripKeepalives(byte[] buffer, int count) {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                if (buffer[i] != '\n' || last == '\r') {
                    buffer[kept++] = buffer[i];
                }
                last = buffer[i];
            }
            return kept;
        }
    }

    private static void sendText(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    /// Asserts that a replica of the fake upstream logs the given error, keeps its own key and reconnects.
    private void refuses(String expectedError, Script script) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        AtomicBoolean isLogged = new AtomicBoolean();
        AtomicBoolean isHeld = new AtomicBoolean();
        // The last attempt gets no reply, because a replica that is checking a snapshot answers GET with -LOADING.
        Script thenSilence = (socket, out) -> {
            if (attempts.incrementAndGet() >= 3 && isLogged.get()) {
                isHeld.set(true);
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } else {
                script.play(socket, out);
            }
        };
        try (FakeUpstream fakeUpstream = new FakeUpstream(thenSilence);
                Server node = Program.NODE.start(directory, "node");
                Jedis client = node.client()) {
            client.set("mine", "value");
            client.replicaof("127.0.0.1", fakeUpstream.port());
            node.awaitLog(expectedError);
            isLogged.set(true);
            Awaitility.await("it tries again").untilTrue(isHeld);
            // At most one line per connection attempt, so that the log stays readable.
            long lines = node.log()
                    .lines()
                    .filter(line -> line.contains(expectedError))
                    .count();
            assertThat(lines).isBetween(1L, (long) attempts.get());
            assertThat(client.get("mine")).isEqualTo("value");
            assertThat(node.info("master_link_status")).isEqualTo("down");
            client.replicaofNoOne();
            assertThat(client.set("mine", "other")).isEqualTo("OK");
        }
    }

    @Test
    void rejects_a_non_resp_reply_to_ping() throws IOException {
        refuses(
                "MASTER answered PING with 'HTTP/1.1 400 Bad Request'",
                (_, out) -> sendText(out, "HTTP/1.1 400 Bad Request\r\n\r\n"));
    }

    @Test
    void rejects_an_unterminated_handshake_line() throws IOException {
        refuses("Protocol error from MASTER: expected a line of at most 4096 bytes", (socket, out) -> {
            out.write(new byte[100_000]);
            out.flush();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        });
    }

    @Test
    void rejects_a_malformed_fullresync_reply() throws IOException {
        refuses(
                "expected '+FULLRESYNC <id> <offset>' from MASTER, got '+FULLRESYNC abc 1'",
                (socket, out) -> handshake(socket, out, "+FULLRESYNC abc 1\r\n"));
    }

    @Test
    void rejects_a_malformed_rdb_length_header() throws IOException {
        refuses(
                "expected '$<length>' or '$EOF:<mark>' from MASTER, got '*3'",
                (socket, out) -> handshake(socket, out, "+FULLRESYNC " + ID + " 1\r\n*3\r\n"));
    }

    @Test
    void rejects_an_invalid_rdb() throws IOException {
        refuses(
                "Internal error in RDB from MASTER: ",
                (socket, out) -> handshake(socket, out, "+FULLRESYNC " + ID + " 1\r\n$20\r\nthis is no snapshot!"));
    }

    @Test
    void rejects_a_truncated_rdb_transfer() throws IOException {
        refuses(
                "Connection with MASTER lost in the middle of a transfer",
                (socket, out) -> handshake(socket, out, "+FULLRESYNC " + ID + " 1\r\n$1000\r\nREDIS0010"));
    }

    @Test
    void rejects_an_unrequested_partial_resync() throws IOException {
        refuses(
                "MASTER answered a full sync request with a partial sync: +CONTINUE " + ID,
                (socket, out) -> handshake(socket, out, "+CONTINUE " + ID + "\r\n"));
    }

    @Test
    void survives_a_disconnect_during_the_handshake() throws IOException {
        refuses("Connection with MASTER lost in the middle of: handshake", (_, _) -> {});
    }

    /// An empty snapshot in the format of Redis 7.0, without a checksum.
    private static final String EMPTY_SNAPSHOT = "REDIS0010\u00ff" + "\0".repeat(8);

    private void breaksOff(String expectedError, String stream) throws IOException {
        AtomicInteger plays = new AtomicInteger();
        String snapshot = "+FULLRESYNC " + ID + " 1\r\n$" + EMPTY_SNAPSHOT.length() + "\r\n" + EMPTY_SNAPSHOT;
        try (FakeUpstream fakeUpstream = new FakeUpstream((socket, out) -> {
                    if (plays.getAndIncrement() > 0) {
                        handshake(socket, out, "-NOMASTERLINK not now\r\n");
                        return;
                    }
                    // Wait for the replica to acknowledge the snapshot, then send the replication stream.
                    handshake(socket, out, snapshot).await(1);
                    sendText(out, stream);
                });
                Server node = Program.NODE.start(directory, "node");
                Jedis client = node.client()) {
            client.replicaof("127.0.0.1", fakeUpstream.port());
            node.awaitLog(expectedError);
            assertThat(client.get("key")).isEqualTo("value");
            assertThat(node.isAlive()).isTrue();
        }
    }

    private static final String SET = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nvalue\r\n";

    @Test
    void survives_a_disconnect_in_the_middle_of_a_command() throws IOException {
        breaksOff("Connection with master lost.", SET + "*3\r\n$3\r\nSET\r\n$3\r\nke");
    }

    @Test
    void survives_a_protocol_error_in_the_replication_stream() throws IOException {
        breaksOff("Protocol error from MASTER: ", SET + "*3\r\n$3\r\nSET\r\n:12\r\n");
    }

    @Test
    void a_replicated_multi_without_exec_changes_nothing() throws IOException {
        breaksOff(
                "Connection with master lost.",
                SET + "*1\r\n$5\r\nMULTI\r\n*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nother\r\n");
    }

    @Test
    void logs_an_unknown_replicated_command_as_critical() throws IOException {
        breaksOff(
                "== CRITICAL == This replica is sending an error to its master: 'ERR unknown command 'NONSENSE''",
                SET + "*1\r\n$8\r\nNONSENSE\r\n");
    }

    @Test
    void replicated_script_load_and_script_flush_are_applied_without_error() throws IOException {
        String scripts = "*3\r\n$6\r\nSCRIPT\r\n$4\r\nLOAD\r\n$8\r\nreturn 1\r\n*2\r\n$6\r\nSCRIPT\r\n$5\r\nFLUSH\r\n";
        String snapshot = "+FULLRESYNC " + ID + " 1\r\n$" + EMPTY_SNAPSHOT.length() + "\r\n" + EMPTY_SNAPSHOT;
        try (FakeUpstream fakeUpstream = new FakeUpstream((socket, out) -> {
                    RequestCounter requests = handshake(socket, out, snapshot);
                    requests.await(1);
                    sendText(out, scripts + SET);
                    requests.await(Integer.MAX_VALUE);
                });
                Server node = Program.NODE.start(directory, "node");
                Jedis client = node.client()) {
            client.replicaof("127.0.0.1", fakeUpstream.port());

            Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> client.exists("key"));
            assertThat(client.info("stats")).contains("unexpected_error_replies:0");
        }
    }

    @Test
    void rejects_shutdown_in_the_replication_stream() throws IOException {
        breaksOff("'ERR 'shutdown' is not allowed in the replication stream'", SET + "*1\r\n$8\r\nSHUTDOWN\r\n");
    }

    @ParameterizedTest
    @CsvSource({"appendonly, yes, false", "appendonly, yes, true", "save, 3600 1, false", "save, 3600 1, true"})
    void after_a_failed_full_sync_a_restart_restores_the_old_data_unless_the_node_was_promoted(
            String directive, String value, boolean isPromoted) throws IOException {
        // This RDB has a duplicate key: it passes the first check and fails after the old data has been flushed.
        String copy = "REDIS0009\376\0" + "\0\1k\1v".repeat(2) + "\377" + "\0".repeat(8);
        Script script =
                (socket, out) -> handshake(socket, out, "+FULLRESYNC " + ID + " 0\r\n$" + copy.length() + "\r\n" + copy)
                        .await(1);
        try (FakeUpstream fakeUpstream = new FakeUpstream(script);
                Server node = Program.NODE.start(directory, "node", "--" + directive, value);
                Jedis client = node.client()) {
            client.set("mine", "value");
            client.save();
            client.replicaof("127.0.0.1", fakeUpstream.port());
            node.awaitLog("Replication failed repeatedly");
            if (isPromoted) {
                client.replicaofNoOne();
            }
            node.shutDown();
        }

        try (Server node = Program.NODE.start(directory, "node", "--" + directive, value);
                Jedis client = node.client()) {
            assertThat(client.exists("mine")).isEqualTo(!isPromoted);
        }
    }
}
