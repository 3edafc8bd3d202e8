package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests requests whose connection closes before they complete.
final class ClientDisconnectIT {
    @TempDir
    private Path directory;

    private Server node(String threads) throws IOException {
        return Program.NODE.start(directory, "node", "--io-threads", threads, "--busy-reply-threshold", "0");
    }

    private static Socket sendAndEnd(Server node, String requests) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
        socket.setSoTimeout((int) Server.TIMEOUT.toMillis());
        socket.getOutputStream().write(requests.getBytes(US_ASCII));
        socket.shutdownOutput();
        return socket;
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void a_client_that_half_closes_after_a_request_gets_its_reply(String threads) throws IOException {
        try (Server node = node(threads);
                Socket socket = sendAndEnd(node, "DEBUG SLEEP 0.05\r\n")) {
            assertThat(socket.getInputStream()).hasContent("+OK\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void scripts_sent_before_a_half_close_are_run_and_answered(String threads) throws IOException {
        String scripts = "EVAL \"return redis.call('incr','n')\" 0\r\n".repeat(3);
        try (Server node = node(threads)) {
            try (Socket socket = sendAndEnd(node, "DEBUG SLEEP 0.05\r\n" + scripts + "INCR n\r\n")) {
                assertThat(socket.getInputStream()).hasContent("+OK\r\n:1\r\n:2\r\n:3\r\n:4\r\n");
            }
            try (Socket socket = sendAndEnd(node, "CLIENT REPLY OFF\r\n" + scripts + "BLPOP never 0\r\n")) {
                assertThat(socket.getInputStream()).isEmpty();
            }
            try (Wire other = node.wire()) {
                assertThat(other.callText("GET", "n")).isEqualTo("7");
            }
        }
    }

    @Test
    void a_killed_blpop_client_consumes_no_element() throws IOException {
        try (Server node = node("1");
                Wire blocked = node.wire();
                Wire other = node.wire()) {
            blocked.send("BLPOP", "jobs", "0");
            await().until(() -> other.callText("INFO", "clients").contains("blocked_clients:1"));

            other.sendText("CLIENT REPLY SKIP\r\nCLIENT KILL TYPE normal\r\nLPUSH jobs one\r\n");

            assertThat(other.readText()).isEqualTo("1");
            assertThat(other.callText("LLEN", "jobs")).isEqualTo("1");
        }
    }

    @Test
    void a_client_killed_right_after_its_command_still_gets_the_reply() throws IOException {
        try (Server node = node("1");
                Wire one = node.wire();
                Wire other = node.wire()) {
            List<Wire> both = List.of(one, other);
            one.callText("ACL", "SETUSER", "served", "on", "nopass");
            other.callText("PING");

            // The node reads both sockets in one iteration, in either order. The second client kills the first.
            node.signal("STOP");
            both.forEach(client -> client.sendText("CLIENT KILL USER served\r\nAUTH served any\r\n"));
            node.signal("CONT");

            assertThat(both).map(Wire::readText).containsExactlyInAnyOrder("0", "1");
            assertThat(both).map(Wire::readText).containsOnly("OK");
        }
    }

    @Test
    void with_io_threads_every_command_that_ran_before_a_kill_is_answered() throws IOException {
        try (Server node = node("3");
                Wire killer = node.wire()) {
            for (int round = 0; round < 100; round++) {
                try (Wire killed = node.wire()) {
                    String id = killed.callText("CLIENT", "ID");
                    killed.send("INCR", "n" + round);
                    assertThat(killer.callText("CLIENT", "KILL", "ID", id)).isEqualTo("1");

                    String received = killed.everythingWithin(Duration.ofSeconds(30));
                    boolean hasRun = killer.callText("EXISTS", "n" + round).equals("1");
                    assertThat(received).isEqualTo(hasRun ? ":1\r\n(closed)" : "(closed)");
                }
            }
        }
    }

    @Test
    void the_paused_write_of_a_killed_client_is_not_executed() throws IOException {
        try (Server node = node("3");
                Wire paused = node.wire();
                Wire other = node.wire()) {
            other.callText("CLIENT", "PAUSE", "600000", "WRITE");
            paused.send("SET", "late", "1");
            await().until(() -> other.callText("INFO", "clients").contains("blocked_clients:1"));

            other.sendText("CLIENT REPLY SKIP\r\nCLIENT KILL TYPE normal\r\nCLIENT UNPAUSE\r\n");

            assertThat(other.readText()).isEqualTo("OK");
            assertThat(other.callText("EXISTS", "late")).isEqualTo("0");
        }
    }

    @Test
    void a_client_that_disconnects_during_exec_leaks_no_subscription() throws IOException {
        try (Server node = node("1");
                Wire other = node.wire()) {
            other.callText("CONFIG", "SET", "busy-reply-threshold", "10");
            try (Wire leaving = node.wire()) {
                leaving.sendText("MULTI\r\nEVAL \"while true do end\" 0\r\nSUBSCRIBE news\r\nEXEC\r\n");
                await().until(() -> other.callText("PING").contains("BUSY"));
            }
            other.callText("PING");
            other.callText("SCRIPT", "KILL");

            await().until(() -> other.callText("PUBLISH", "news", "anybody?").equals("0"));
        }
    }
}
