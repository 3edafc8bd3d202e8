package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Malformed and borderline requests must get byte-for-byte the same replies as from Redis.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProtocolErrorsIT {
    private static final Duration SILENCE = Duration.ofMillis(60);

    /// More event-loop iterations than the server needs to read the longest request.
    private static final int ITERATIONS = 10;

    private Server redis;
    private Server node;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        redis = Program.REDIS.start(directory, "redis");
        node = Program.NODE.start(directory, "node");
        // Warm up: the first request takes longer than the idle time that marks the end of a reply.
        node.info("role");
    }

    @AfterAll
    void stop() {
        redis.close();
        node.close();
    }

    static List<String> requests() {
        return List.of(
                "PING\r\n",
                "PING\n",
                "\r\n\r\nPING\r\n",
                "SET inline 'quoted value'\r\nGET inline\r\n",
                "SET inline \"a\\x41b\"\r\nGET inline\r\n",
                "SET \"unbalanced\r\n",
                "SET 'unbalanced\r\n",
                "SET \"a\"b c\r\n",
                "GET\r\n",
                "NOSUCH a b\r\n",
                "*1\r\n$4\r\nPING\r\n",
                "*0\r\n*1\r\n$4\r\nPING\r\n",
                "*-1\r\n*1\r\n$4\r\nPING\r\n",
                "*-10\r\nPING\r\n",
                "*abc\r\n",
                "*1048577\r\n",
                "*2147483648\r\n",
                "*99999999999999999999\r\n",
                "*1\r\n+PING\r\n",
                "*1\r\n:1\r\n",
                "*1\r\nfoo\r\n",
                "*1\r\n$abc\r\n",
                "*1\r\n$-1\r\n",
                "*1\r\n$536870913\r\n",
                "*1\r\n$99999999999999999999\r\n",
                "*3\r\n$3\r\nSET\r\n$1\r\nx\r\nfooz\r\n",
                "*3\r\n$3\r\nSET\r\n$1\r\nx\r\n$-10\r\n",
                "*1\r\n$4\r\nPINGxx*1\r\n$4\r\nPING\r\n",
                "*2\r\n$3\r\nGET\r\n$0\r\n\r\n",
                "*1\r\n$0\r\n\r\n",
                "*3\r\n$3\r\nSET\r\n$1\r\n\0\r\n$3\r\n\0\r\n\r\n*2\r\n$3\r\nGET\r\n$1\r\n\0\r\n",
                "\0\0\0PING\r\n",
                "*1 \r\n$4\r\nPING\r\n",
                "*01\r\n$4\r\nPING\r\n",
                "*1\r\n$04\r\nPING\r\n",
                "*+1\r\n$4\r\nPING\r\n",
                "*1\n$4\nPING\r\n",
                "MULTI\r\nSET a 1\r\nNOSUCH\r\nEXEC\r\nPING\r\n",
                "MULTI\r\nSET a 1\r\nGET a\r\nEXEC\r\n",
                "EXEC\r\nDISCARD\r\n",
                "MULTI\r\nMULTI\r\nDISCARD\r\n",
                "SELECT 99\r\nSELECT x\r\nSELECT -1\r\n",
                "SUBSCRIBE c\r\nGET a\r\nPING\r\n",
                "HELLO 4\r\nHELLO x\r\nHELLO 3 AUTH default\r\n",
                "AUTH x\r\nAUTH x y\r\n",
                "QUIT\r\nPING\r\n",
                "POST / HTTP/1.1\r\nHost: x\r\n\r\nPING\r\n");
    }

    @Test
    void an_http_request_is_closed_without_a_reply() {
        // Send in one write: Redis discards unsent replies when it closes, so the result depends on how the bytes are
        // split.
        String request = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
        assertThat(answer(node, request)).isEqualTo(answer(redis, request)).isEqualTo("(closed)");
    }

    @ParameterizedTest
    @MethodSource("requests")
    void unusual_and_malformed_requests_get_the_same_reply_as_from_redis(String request) {
        assertThat(answer(node, request)).isEqualTo(answer(redis, request));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void replies_are_the_same_when_a_request_arrives_byte_by_byte(String request) {
        assertThat(answerBytewise(node, request)).isEqualTo(answer(node, request));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void an_unterminated_request_is_rejected_as_by_redis(String beginning, int bytes) {
        String request = beginning + "x".repeat(bytes);
        assertThat(answer(node, request)).isEqualTo(answer(redis, request));
    }

    @Test
    void the_limits_for_unauthenticated_clients_end_with_auth(@TempDir Path directory) throws IOException {
        String[] password = {"--requirepass", "secret"};
        String many = "*12\r\n$3\r\nDEL\r\n" + "$1\r\na\r\n".repeat(11);
        try (Server lockedRedis = Program.REDIS.start(directory, "redis", password);
                Server lockedNode = Program.NODE.start(directory, "node", password)) {
            for (String auth : List.of("secret", "wrong")) {
                String request = "AUTH " + auth + "\r\n" + many;
                assertThat(twoReplies(lockedNode, request)).isEqualTo(twoReplies(lockedRedis, request));
            }
        }
    }

    private static String twoReplies(Server server, String requests) {
        try (Wire wire = server.wire()) {
            wire.sendText(requests);
            return wire.readText() + "\n" + wire.readText();
        }
    }

    static List<Arguments> sizes() {
        return List.of(Arguments.of("", 70_000), Arguments.of("*", 70_000), Arguments.of("*1\r\n$", 70_000));
    }

    private static String answer(Server server, String request) {
        try (Wire wire = server.wire()) {
            wire.sendText(request);
            return wholeAnswer(server, wire);
        }
    }

    /// Reads until the connection is idle. A busy machine could look idle too, so the idle timer starts only after
    /// the server has answered later requests from another client.
    private static String wholeAnswer(Server server, Wire wire) {
        try (Wire other = server.wire()) {
            for (int iteration = 0; iteration < ITERATIONS; iteration++) {
                other.callText("PING");
            }
        }
        return wire.everythingWithin(SILENCE);
    }

    private static String answerBytewise(Server server, String request) {
        try (Wire wire = server.wire()) {
            for (byte each : request.getBytes(StandardCharsets.ISO_8859_1)) {
                try {
                    wire.sendBytes(new byte[] {each});
                } catch (UncheckedIOException closed) {
                    break;
                }
            }
            return wholeAnswer(server, wire);
        }
    }
}
