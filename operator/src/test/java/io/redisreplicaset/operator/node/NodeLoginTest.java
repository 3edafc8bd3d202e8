package io.redisreplicaset.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeLoginTest {
    private static final String PASSWORD = "of-the-set";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static Stream<String> vectors() throws IOException {
        try (InputStream in = Objects.requireNonNull(NodeLoginTest.class.getResourceAsStream("/resp/login-1.tsv"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().filter(line -> !line.startsWith("#"));
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void login_proofs_match_the_protocol_test_vectors(String line) {
        String[] vector = line.split("\t", -1);
        NodeLogin login = new NodeLogin(SetUser.OPERATOR, vector[0], vector[1], vector[2]);

        assertThat(login.proof("PROOF-1 " + vector[3] + " " + vector[4]))
                .contains(List.of("AUTH", "replicaset", "PROOF-1", vector[5]));
        assertThat(login.proof("PROOF-1 " + vector[3] + " " + vector[5]))
                .as("the caller's own")
                .isEmpty();
    }

    @Test
    void the_backup_password_is_derived_as_in_the_data_node() {
        assertThat(SetUser.BACKUP.password(PASSWORD))
                .isEqualTo("b2290516218c7a8f7374f08c90e3eee9e9d8b9cf15bfa6fabf9303041c9dde0e");
    }

    @Test
    void each_login_has_a_nonce_of_its_own() {
        InetSocketAddress node = new InetSocketAddress(InetAddress.getLoopbackAddress(), 6379);

        List<String> first = NodeLogin.at(node, SetUser.OPERATOR, PASSWORD).hello();
        List<String> second = NodeLogin.at(node, SetUser.OPERATOR, PASSWORD).hello();

        assertThat(first).isNotEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-ERR syntax error",
                "+OK",
                "+PROOF-1 00112233445566778899aabbccddeeff 00112233445566778899aabbccddeeff",
            })
    void a_server_that_cannot_prove_its_identity_receives_a_nonce_and_no_password(String answer) throws IOException {
        try (ServerSocket stranger = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<String> received = CompletableFuture.supplyAsync(
                    () -> readAllSentTo(stranger, answer),
                    task -> Thread.ofVirtual().start(task));

            assertThatThrownBy(() -> TestNodeClient.open(stranger.getLocalPort(), PASSWORD))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessageContaining("node of this set");

            assertThat(received.join().replace("\r\n", " "))
                    .matches("\\*4 \\$4 AUTH \\$10 replicaset \\$7 HELLO-1 \\$32 [0-9a-f]{32} ");
        }
    }

    private static String readAllSentTo(ServerSocket stranger, String answer) {
        try (Socket caller = stranger.accept()) {
            caller.setSoTimeout((int) TIMEOUT.toMillis());
            caller.getOutputStream().write((answer + "\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(caller.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException broken) {
            return "broken: " + broken;
        }
    }
}
