package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.CutOverWriters;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/import.md` on a real API server. The source is a real redis-server with TLS and an ACL user.
final class ImportIT {
    private static final String NAMESPACE = "import";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final OperatedSet set = new OperatedSet(client, NAMESPACE);
    private volatile String masterAddress = "";

    @Test
    void a_set_replicates_from_redis_through_failures_and_cuts_over_without_losing_a_write(@TempDir Path directory)
            throws IOException {
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        int port = FreePorts.findConsecutive(2);
        Kubectl kubectl = Kubectl.of(client.getConfiguration(), NAMESPACE, directory);
        try (RealRedis redis = redis(directory.resolve("redis"), port);
                FakeKubelet kubelet = new FakeKubelet(client, NAMESPACE, RealNode.PROGRAM, directory);
                CutOverWriters writers = new CutOverWriters(() -> TestNodeClient.open(port), this::master)) {
            writers.pace().slowDown();
            try (OperatorProcess _ = operator("first")) {
                beginWithMistakes(port + 1);
                loseTheMaster(kubelet, redis);
                failCutoverWithoutPermission(kubectl, redis);
            }
            // Two new operators run at once, with none of the first one's in-memory state.
            try (OperatorProcess _ = operator("second");
                    OperatorProcess _ = operator("third")) {
                writers.pace().speedUp();
                cutOver(kubectl, redis, writers);
                set.patch("{source: null}");
                await().atMost(TIMEOUT).until(() -> set.status().source() == null);
            }
            redis.killAndStart();
            assertThat(redis.ask("SET", "late", "1")).startsWith("-NOREPLICAS");
        }
    }

    private RealRedis redis(Path directory, int port) throws IOException {
        Map<String, String> files =
                new TestCertificates(Instant.now()).issue("redis.example.com").files();
        Files.createDirectories(directory);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        putSecret("old-tls", files);
        RealRedis redis = new RealRedis(
                directory,
                port,
                "tls-port " + (port + 1),
                "tls-cert-file tls.crt\ntls-key-file tls.key\ntls-ca-cert-file ca.crt",
                "enable-debug-command yes\nrepl-backlog-size 64mb");
        redis.ask("DEBUG", "POPULATE", "20000");
        assertThat(redis.ask(documentedAclCommand())).isEqualTo("OK");
        return redis;
    }

    static String[] documentedAclCommand() {
        return new CommittedFile("docs/import.md")
                .text()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("ACL SETUSER importer"))
                .findFirst()
                .orElseThrow()
                .split(" ", -1);
    }

    private void beginWithMistakes(int tlsPort) throws IOException {
        putSecret("cache-auth", Map.of("password", "of-clients"));
        putSecret("wrong", Map.of("password", "wrong"));
        putSecret("old", Map.of("password", "PASSWORD"));
        set.create("{durability: Quorum, failover: {detectionTimeoutMillis: 5000}, source: {host: 127.0.0.1, port: "
                + tlsPort
                + ", username: importer, secretRef: {name: absent},"
                + " tls: {caSecretName: old-tls, secretName: old-tls}}}");
        awaitState(SourceState.FAILING, "Secret absent has no key password");
        assertThat(call("SET", "early", "1")).startsWith("-READONLY");

        set.patch("{source: {secretRef: {name: wrong}}}");
        awaitState(SourceState.FAILING, "No subject alternative names");
        awaitState(SourceState.FAILING, "Set spec.source.tls.serverName");
        set.patch("{source: {tls: {serverName: redis.example.com}}}");
        awaitState(SourceState.FAILING, "WRONGPASS");
        set.patch("{source: {secretRef: {name: old}}}");
        awaitState(SourceState.FOLLOWING, "read-only");
        set.awaitRunning();
        for (Pod pod : client.pods().inNamespace(NAMESPACE).list().getItems()) {
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
                try (NodeConnection open = open(pod.getStatus().getPodIP(), NodePorts.REDIS)) {
                    return TestNodeClient.ask(open, "GET", "key:19999").equals("value:19999");
                }
            });
        }
    }

    private void loseTheMaster(FakeKubelet kubelet, RealRedis redis) throws IOException {
        long epoch = set.status().masterEpoch();
        kubelet.kill(set.master());
        await().atMost(TIMEOUT).until(() -> set.status().masterEpoch() > epoch);
        redis.ask("SET", "after", "the failover");

        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> call("GET", "after").equals("the failover"));
        set.awaitRunning();
        assertThat(redis.ask("INFO", "stats")).contains("sync_partial_err:0").doesNotContain("sync_partial_ok:0");
        assertThat(call("SET", "early", "1")).startsWith("-READONLY");
    }

    private void failCutoverWithoutPermission(Kubectl kubectl, RealRedis redis) throws IOException {
        redis.ask("ACL", "SETUSER", "importer", "-config|set");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(kubectl.run("cutover", "cache").printed())
                        .contains("was not cut over", "can't block writes on the source", "NOPERM"));
        assertThat(redis.ask("SET", "still", "open")).isEqualTo("OK");
        redis.ask("ACL", "SETUSER", "importer", "+config|set");
    }

    /// Retries the command, because a stall of the test machine can abort a cut-over.
    private void cutOver(Kubectl kubectl, RealRedis redis, CutOverWriters writers) throws IOException {
        await().atMost(TIMEOUT.multipliedBy(2))
                .untilAsserted(() ->
                        assertThat(kubectl.run("cutover", "cache").printed()).contains("no write was lost"));
        Duration gap = writers.verify(this::master);

        System.out.printf(
                "Import from redis-server: 0 of %d writes lost; the longest wait of a client %d ms. %s%n",
                writers.accepted(), gap.toMillis(), condition().message());
        assertThat(redis.ask("SET", "late", "1")).startsWith("-NOREPLICAS");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.reasons())
                        .contains("SourceFailing", "SourceLinked", "CutoverFailed", "CutoverCompleted"));
    }

    private void awaitState(SourceState state, String words) {
        await().atMost(TIMEOUT).ignoreException(NoSuchElementException.class).untilAsserted(() -> {
            SetCondition condition = condition();
            assertThat(condition.reason() + ": " + condition.message())
                    .startsWith(state.word())
                    .contains(words);
        });
    }

    private SetCondition condition() {
        return set.status().conditions().stream()
                .filter(each -> each.type() == ConditionType.SOURCE_LINKED)
                .findFirst()
                .orElseThrow();
    }

    private String call(String... words) throws IOException {
        findTheMaster();
        try (NodeConnection open = master()) {
            return TestNodeClient.ask(open, words);
        }
    }

    /// Connects to the target port of the master Service. The address is cached, because an API request would count
    /// as client latency.
    private NodeConnection master() throws IOException {
        return open(masterAddress, NodePorts.MASTER);
    }

    private static NodeConnection open(String host, int port) throws IOException {
        NodeConnection open = NodeConnection.open(host, port, List.of(), TIMEOUT);
        TestNodeClient.ask(open, "AUTH", "of-clients");
        return open;
    }

    private void findTheMaster() {
        masterAddress = client.pods()
                .inNamespace(NAMESPACE)
                .withName(set.master())
                .require()
                .getStatus()
                .getPodIP();
    }

    private void putSecret(String name, Map<String, String> entries) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToStringData(entries)
                        .build())
                .create();
    }

    private OperatorProcess operator(String name) throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client.getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(Set.of(NAMESPACE), "node:1", "operator:1", false, "lease", NAMESPACE, 0),
                own,
                name);
        process.start();
        return process;
    }
}
