package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.tls.Credentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `kubectl rrs` on a running sharded set, with the real redis-cli. No Service IP is routed, as on a laptop.
final class ShardedPluginIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @BeforeAll
    static void installCrd() {
        CommittedCrd.applySharded(SERVER.client());
    }

    /// The key `bar` is in the first shard, and `foo` in the second.
    @Test
    void the_cli_reaches_every_key_with_mutual_tls(@TempDir Path disks) throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(client, "plugin-tls", disks)) {
            Map<String, String> files = Credentials.throwaway(Instant.now(), Duration.ofDays(365), new SecureRandom())
                    .files();
            client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withName("clients")
                            .withNamespace("plugin-tls")
                            .endMetadata()
                            .withStringData(files)
                            .build())
                    .create();
            OperatedShardedSet orders = start(here, "replicas: 1, tls: {clientAuth: Required, caSecretName: clients}");
            assertThat(orders.call("SET", "foo", "second")).isEqualTo("OK");
            assertThat(orders.call("SET", "bar", "first")).isEqualTo("OK");
            String cert = Files.writeString(disks.resolve("crt"), files.get(TlsSecret.CERTIFICATE))
                    .toString();
            String key = Files.writeString(disks.resolve("key"), files.get(TlsSecret.KEY))
                    .toString();
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "plugin-tls", disks);

            try (var _ = new FakePortForwarder(client, "plugin-tls")) {
                assertThat(kubectl.launch("cli", "orders", "--", "--cert", cert, "--key", key, "GET", "foo"))
                        .isEqualTo(new Kubectl.Result(
                                0, "Connecting to orders-s0. Commands without keys cover only one shard\nsecond\n"));
                assertThat(kubectl.launch("cli", "orders-s1", "--", "-3", "--cert", cert, "--key", key, "GET", "bar"))
                        .isEqualTo(new Kubectl.Result(0, "first\n"));
                Kubectl.Result anonymous = kubectl.launch("cli", "orders", "GET", "foo");
                assertThat(anonymous.code()).isNotZero();
            }
        }
    }

    @Test
    @Tag("long")
    void a_sharded_set_is_switched_over_and_restarted_by_its_name(@TempDir Path disks) throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(client, "plugin-plain", disks)) {
            OperatedShardedSet orders = start(here, "replicas: 2");
            assertThat(orders.call("SET", "foo", "kept")).isEqualTo("OK");
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "plugin-plain", disks);
            String replica = orders.shard(1).master().endsWith("-0") ? "orders-s1-1" : "orders-s1-0";

            await().atMost(OperatedShardedSet.TIMEOUT).untilAsserted(() -> {
                assertThat(kubectl.run("promote", "orders", replica).printed()).startsWith(replica + " is master");
                assertThat(kubectl.run("failovers", "orders").printed())
                        .containsSubsequence("Shard orders-s0", "Shard orders-s1", "SwitchoverCompleted");
            });
            List<String> oldPods = podUids(orders);
            assertThat(kubectl.run("restart", "orders", "--timeout", "180").printed())
                    .endsWith("orders is restarted\n");

            assertThat(podUids(orders)).hasSize(4).doesNotContainAnyElementsOf(oldPods);
            orders.awaitRunning(2);
            try (var _ = new FakePortForwarder(client, "plugin-plain")) {
                assertThat(kubectl.launch("cli", "orders", "GET", "foo").printed())
                        .endsWith("\nkept\n");
                assertThat(kubectl.launch("cli", "orders", "--node", "orders-s1-0", "DBSIZE"))
                        .isEqualTo(new Kubectl.Result(0, "1\n"));
            }

            Kubectl.Result verified = kubectl.run("verify", "orders");
            assertThat(verified.printed())
                    .containsSubsequence("orders-s0: ", "same 0 keys", "orders-s1: ", "same 1 keys");
            assertThat(verified.code()).isZero();

            orders.merge("spec: {pausedShards: [orders-s1]}");
            orders.awaitPhase(Phase.PAUSED, "orders-s1");
            assertThat(kubectl.run("status", "orders").printed()).containsPattern("\nPaused: .*orders-s1");
        }
    }

    private static OperatedShardedSet start(OperatedNamespace here, String template) {
        OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
        orders.create("""
                shards: 2
                spreadMasters: false
                template: {%s, terminationGracePeriodSeconds: 3,
                           failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}}
                """.formatted(template));
        orders.awaitRunning(2);
        return orders;
    }

    private static List<String> podUids(OperatedShardedSet set) {
        return set.all(Pod.class).list().getItems().stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }
}
