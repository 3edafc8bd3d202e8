package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `kubectl rrs revoke`, with a real API server and real data nodes.
final class RevokeIT {
    private static final String AUTH = "auth: {defaultUser: {rules: '~* &* +@all -@admin'},"
            + " users: [{name: shop, rules: '~* +@all', secretRef: {name: shop}}]}";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final List<NodeConnection> connections = new ArrayList<>();

    @BeforeAll
    static void installCrd() {
        CommittedCrd.applySharded(SERVER.client());
    }

    @AfterEach
    void disconnect() {
        connections.forEach(NodeConnection::close);
    }

    @Test
    void every_member_drops_leaked_passwords_and_a_quorum_writer_survives_the_internal_rotation(@TempDir Path disks)
            throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(client, "revoke", disks)) {
            here.createSecret("shop", Map.of("password", "of-shop"));
            here.set().create("{durability: Quorum, " + AUTH + "}");
            here.set().awaitRunning();
            long epoch = here.set().status().epoch();
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "revoke", disks);
            rotateInternalPasswordUnderWrites(here);

            try (var _ = new FakePortForwarder(client, "revoke")) {
                String leaked = password(here, "cache-auth");
                List<NodeConnection> ofDefault = logIn(here, "default", leaked);
                List<NodeConnection> ofShop = logIn(here, "shop", "of-shop");
                List<NodeConnection> ofOperator = logIn(here, "replicaset", password(here, "cache-internal"));
                assertThat(kubectl.run("revoke", "cache", "--user", "shoq").printed())
                        .contains("[default, shop]");
                assertThat(kubectl.run("revoke", "cache", "--all").printed()).contains("nothing was changed");
                assertThat(password(here, "cache-auth")).isEqualTo(leaked);

                assertSucceeds(kubectl.run("revoke", "cache", "--user", "default"));
                assertRevoked(here, ofDefault, "default", leaked);
                assertThat(ofShop).allMatch(RevokeIT::isOpen);
                assertThat(ofOperator).allMatch(RevokeIT::isOpen);
                assertThat(logIn(here, "default", password(here, "cache-connection")))
                        .allMatch(RevokeIT::isOpen);

                new OperatedSet(client, "revoke", "copy").create("{paused: true, auth: {secretRef: {name: shop}}}");
                Kubectl.Result unsynced = kubectl.run("revoke", "cache", "--user", "shop", "--keep-secrets");
                assertThat(unsynced.code()).isNotZero();
                assertThat(unsynced.printed())
                        .contains("password of shop is the same as before", "rrs/copy uses the same Secret");
                ofShop = logIn(here, "shop", "of-shop");

                assertSucceeds(kubectl.run("revoke", "cache", "--all", "--overwrite-secrets"));
                assertRevoked(here, ofShop, "shop", "of-shop");
                assertThat(ofOperator).noneMatch(RevokeIT::isOpen);
            }
            here.set().awaitRunning();
            assertThat(here.set().status().epoch()).isEqualTo(epoch);
            here.failOver();
        }
    }

    /// Writes until the master closes a connection with the old password, and once more.
    private void rotateInternalPasswordUnderWrites(OperatedNamespace here) throws IOException {
        String master = here.set().master();
        Pod pod = here.pods().stream()
                .filter(each -> each.getMetadata().getName().equals(master))
                .findFirst()
                .orElseThrow();
        NodeConnection writer = logIn(pod, "shop", "of-shop");
        NodeConnection retired = logIn(pod, "replicaset", password(here, "cache-internal"));
        List<String> fullSyncs = fullSyncs(writer);
        client.resource(here.secret("cache-internal")
                        .edit()
                        .addToStringData("password", "rotated")
                        .build())
                .update();
        here.set().annotate("reread-secrets", "1");
        AtomicInteger written = new AtomicInteger();
        await().atMost(OperatedSet.TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
            boolean isRetired = !isOpen(retired);
            assertThat(TestNodeClient.ask(writer, "INCR", "n")).isEqualTo(String.valueOf(written.incrementAndGet()));
            return isRetired;
        });
        assertThat(fullSyncs(writer)).isEqualTo(fullSyncs).hasSize(1);
    }

    private static List<String> fullSyncs(NodeConnection master) throws IOException {
        return TestNodeClient.ask(master, "INFO", "stats")
                .lines()
                .filter(line -> line.startsWith("sync_full:"))
                .toList();
    }

    @Test
    void every_shard_drops_all_passwords_including_that_of_the_links_between_shards(@TempDir Path disks)
            throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(client, "revoke-shards", disks)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 2, template: {replicas: 1}}");
            orders.awaitRunning(2);
            String leaked = password(here, "orders-auth");
            String link = password(here, "orders-internal");
            List<NodeConnection> ofDefault = logIn(here, "default", leaked);
            List<NodeConnection> ofLinks = logIn(here, "replicaset:shard", link);
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "revoke-shards", disks);

            try (var _ = new FakePortForwarder(client, "revoke-shards")) {
                assertThat(kubectl.run("revoke", "orders-s0", "--all").printed())
                        .contains("rrsharded/orders");
                assertSucceeds(kubectl.run("revoke", "orders", "--all"));
            }

            assertRevoked(here, ofDefault, "default", leaked);
            assertRevoked(here, ofLinks, "replicaset:shard", link);
            await().atMost(OperatedSet.TIMEOUT)
                    .until(() -> !password(here, "orders-connection").equals(leaked));
            assertThat(orders.call("SET", "foo", "new")).isEqualTo("OK");
            orders.awaitRunning(2);
            assertThat(here.eventMessages("RequestRefused")).isEmpty();
        }
    }

    private static void assertSucceeds(Kubectl.Result result) {
        assertThat(result.code()).as(result.printed()).isZero();
    }

    private void assertRevoked(OperatedNamespace here, List<NodeConnection> before, String user, String password)
            throws IOException {
        assertThat(before).isNotEmpty().noneMatch(RevokeIT::isOpen);
        for (Pod pod : here.pods()) {
            assertThat(TestNodeClient.ask(connect(pod), "AUTH", user, password)).startsWith("-WRONGPASS");
        }
    }

    private static String password(OperatedNamespace here, String secret) {
        return NodeSecret.password(here.secret(secret), "password").orElseThrow();
    }

    private List<NodeConnection> logIn(OperatedNamespace here, String user, String password) throws IOException {
        List<NodeConnection> all = new ArrayList<>();
        for (Pod pod : here.pods()) {
            all.add(logIn(pod, user, password));
        }
        return all;
    }

    private NodeConnection logIn(Pod pod, String user, String password) throws IOException {
        NodeConnection connection = connect(pod);
        assertThat(TestNodeClient.ask(connection, "AUTH", user, password)).isEqualTo("OK");
        return connection;
    }

    private NodeConnection connect(Pod pod) throws IOException {
        connections.add(
                NodeConnection.open(pod.getStatus().getPodIP(), NodePorts.REDIS, List.of(), OperatedSet.TIMEOUT));
        return connections.getLast();
    }

    private static boolean isOpen(NodeConnection connection) {
        try {
            return TestNodeClient.ask(connection, "PING").equals("PONG");
        } catch (IOException _) {
            return false;
        }
    }
}
