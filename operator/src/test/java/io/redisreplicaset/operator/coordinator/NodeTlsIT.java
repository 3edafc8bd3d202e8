package io.redisreplicaset.operator.coordinator;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.Pem;
import io.redisreplicaset.operator.tls.TestCertificates;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the operator's connection to a data node that requires TLS and a client certificate.
final class NodeTlsIT {
    private static TestCertificates authority;
    private static Credentials first;
    private static Path directory;
    private static RealNode node;

    private final List<NodeLink> links = new ArrayList<>();

    @BeforeAll
    static void startNode(@TempDir Path temporary) throws IOException {
        directory = temporary;
        authority = new TestCertificates(Instant.now());
        first = authority.issue();
        writeCredentials(first);
        List<String> words = new ArrayList<>(List.of("--replicaset-tls", "required", "--tls-auth-clients", "yes"));
        words.addAll(List.of("--tls-cert-file", directory.resolve("tls.crt").toString()));
        words.addAll(List.of("--tls-key-file", directory.resolve("tls.key").toString()));
        words.addAll(
                List.of("--tls-ca-cert-file", directory.resolve("trusted.crt").toString()));
        node = RealNode.start(
                directory,
                FreePorts.findConsecutive(1),
                new FakeRuntime().setId(),
                "cache-0",
                words.toArray(String[]::new));
    }

    private static void writeCredentials(Credentials credentials) throws IOException {
        for (Map.Entry<String, String> file : credentials.files().entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    @AfterAll
    static void endNode() {
        node.kill();
    }

    @BeforeEach
    void awaitTheFirstCertificate() throws IOException {
        writeCredentials(first);
        awaitShowing(link(Optional.of(first)), first);
    }

    @AfterEach
    void close() {
        links.forEach(NodeLink::close);
    }

    @Test
    void the_fence_command_and_status_pushes_work_over_tls() {
        NodeLink watching = link(Optional.of(first), Duration.ofMinutes(10));
        awaitStatus(watching, status -> status.promisedEpoch() == 0);
        NodeLink steering = links.getFirst();

        await().atMost(ofSeconds(20)).until(() -> {
            steering.run(NodeCommand.fence(new FakeRuntime().setId(), "me", new Action.Fence("cache-0", 3)));
            return steering.status()
                    .known()
                    .filter(status -> status.hasPromised(3, "me"))
                    .isPresent();
        });

        awaitStatus(watching, status -> status.hasPromised(3, "me"));
    }

    @Test
    void a_node_reports_which_certificates_it_has_loaded() throws IOException {
        Credentials next = authority
                .issue()
                .trusting(List.of(
                        first.authorities().getFirst(),
                        new TestCertificates(Instant.now())
                                .issue()
                                .authorities()
                                .getFirst()));

        writeCredentials(next);

        awaitShowing(links.getFirst(), next);
    }

    @Test
    void connections_within_the_set_still_work_with_an_expired_certificate() throws IOException {
        Credentials ended = new TestCertificates(Instant.now().minus(Duration.ofDays(100))).issue();

        writeCredentials(ended);

        awaitShowing(link(Optional.of(ended)), ended);
    }

    @Test
    void a_certificate_from_another_ca_and_a_plaintext_connection_are_rejected() {
        NodeLink foreign = link(Optional.of(new TestCertificates(Instant.now()).issue()));
        NodeLink plain = link(Optional.empty());

        awaitUnknown(foreign, "TLS: ");
        await().atMost(ofSeconds(20)).until(plain::wasPolled);
        assertThat(plain.status().known()).isEmpty();
    }

    @Test
    void tls_delays_neither_detecting_a_frozen_node_nor_closing_its_connection() {
        NodeLink link = links.getFirst();
        node.send(UnixSignal.STOP);
        try {
            awaitUnknown(link, "no TLS handshake within 300 ms");
            link.close();
        } finally {
            node.send(UnixSignal.CONT);
        }
    }

    private NodeLink link(Optional<Credentials> credentials) {
        return link(credentials, ofMillis(250));
    }

    private NodeLink link(Optional<Credentials> credentials, Duration poll) {
        Optional<SSLContext> context = credentials.map(Credentials::context);
        FakeRuntime runtime = new FakeRuntime() {
            @Override
            public Optional<SSLContext> tls(String name) {
                return context;
            }
        };
        NodeLink link = new NodeLink(
                "cache-0", new Address("127.0.0.1", node.port()), runtime, poll, new MonotonicClock(), () -> {});
        links.add(link);
        link.start();
        return link;
    }

    private static void awaitShowing(NodeLink link, Credentials files) {
        Set<String> trusted = files.authorities().stream().map(Pem::fingerprint).collect(Collectors.toSet());
        awaitStatus(
                link,
                status -> status.certificates().own().equals(Pem.fingerprint(files.leaf()))
                        && status.certificates().trusted().containsAll(trusted));
    }

    private static void awaitStatus(NodeLink link, Predicate<NodeStatus> wanted) {
        await().atMost(ofSeconds(60))
                .untilAsserted(() -> assertThat(link.status().known())
                        .as("%s", link.status())
                        .hasValueSatisfying(status -> assertThat(status).matches(wanted)));
    }

    private static void awaitUnknown(NodeLink link, String why) {
        await().atMost(ofSeconds(20))
                .until(
                        link::status,
                        fact -> fact instanceof Observation.Unknown<NodeStatus>(String reason, Instant _)
                                && reason.startsWith(why));
    }
}
