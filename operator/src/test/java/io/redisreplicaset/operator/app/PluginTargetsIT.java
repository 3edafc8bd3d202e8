package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.RestartRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How `kubectl rrs` finds sets and shards on a real API server. No operator runs, so every request is ignored.
final class PluginTargetsIT {
    private static final String NAMESPACE = "plugin-targets";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final Path directory;
    private final Kubectl kubectl;

    PluginTargetsIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
        kubectl = Kubectl.of(SERVER.client().getConfiguration(), NAMESPACE, directory);
    }

    /// `orders` has adopted `legacy`, and is scaling in. `twin` names both kinds, and an unrelated set has the name of
    /// its first shard.
    @BeforeAll
    static void createSets() {
        KubernetesClient client = SERVER.client();
        CommittedCrd.apply(client, CommittedCrd.read());
        CommittedCrd.applySharded(client);
        client.resource("---\n{apiVersion: v1, kind: Namespace, metadata: {name: " + NAMESPACE + "}}")
                .create();
        create("RedisShardedSet", "orders", "{shards: 1, adopt: legacy}", """
                {phase: Running, shards: [{index: 0, name: legacy}, {index: 1, name: orders-s1}],
                 external: {host: 'fd00::1', port: 7000, shards: [{index: 0, port: 7001}], pending: no port 7002}}
                """);
        create("RedisShardedSet", "twin", "{shards: 2}", "{phase: Blocked, annotations: {restarting: [0]}}");
        create("RedisShardedSet", "held", "{shards: 2, pausedShards: [held-s1]}", "{annotations: {restarting: [0]}}");
        createReplicaSet("legacy", "{shard: {of: orders, index: 0}}");
        createReplicaSet("orders-s1", "{shard: {of: orders, index: 1}}");
        createReplicaSet("twin", "{}");
        createReplicaSet("twin-s0", "{}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status orders                    | 0 | [fd00::1]:7000     any master
            status orders                    | 0 | [fd00::1]:7001     legacy
            status orders                    | 0 | External access is pending: no port 7002
            status twin                      | 0 | write rrsharded/twin
            status twin                      | 0 | twin is Running
            status rrsharded/twin            | 0 | twin is Blocked
            status redisshardedset.redisreplicaset.io/twin | 0 | twin is Blocked
            status rrs/orders                | 1 | there is no RedisReplicaSet orders
            status pod/orders                | 1 | SET: expected NAME, rrs/NAME or rrsharded/NAME
            status rrs/                      | 1 | SET: expected NAME
            failovers orders                 | 0 | legacy failed
            failovers orders                 | 0 | orders-s1 failed
            failovers rrsharded/twin         | 0 | This shard does not exist
            promote orders                   | 2 | rrsharded/orders NODE, where NODE is one of [legacy-1, orders-s1-1]
            promote orders orders-s1-0       | 0 | orders-s1-0 is master
            promote orders twin-1            | 1 | expected one of [legacy-0, legacy-1, orders-s1-0, orders-s1-1]
            promote rrsharded/twin twin-s0-1 | 1 | expected one of []
            restart rrsharded/twin           | 1 | shard twin-s0: it does not exist
            restart held                     | 1 | spec.pausedShards has [held-s1]
            verify rrsharded/twin            | 4 | twin-s0 was not verified: it does not exist
            verify orders --timeout 1        | 4 | orders-s1 was not verified: no result within 1 s
            cli rrsharded/twin               | 1 | the set has no master
            backup orders                    | 1 | orders has no spec.backup.store
            backup legacy                    | 1 | kubectl rrs backup -n plugin-targets orders
            backup rrsharded/twin            | 1 | a RedisReplicaSet is also named twin
            cutover orders                   | 1 | orders has no source
            """)
    void a_command_acts_on_the_right_sets_or_says_why_not(String line, int code, String printed) {
        String[] words = line.split(" ", -1);

        Kubectl.Result result = kubectl.run(words[0], Arrays.copyOfRange(words, 1, words.length));

        assertThat(result.printed()).contains(printed);
        assertThat(result.code()).isEqualTo(code);
    }

    @Test
    void the_status_says_that_a_pod_without_an_address_is_pending() {
        create("RedisReplicaSet", "early", "{}", "{phase: Creating, nodes: [{name: early-0}]}");
        SERVER.client()
                .resource("---\n{apiVersion: v1, kind: Pod, metadata: {name: early-0, namespace: " + NAMESPACE
                        + "}, spec: {containers: [{name: node, image: node}]}}")
                .create();

        assertThat(kubectl.run("status", "early").printed())
                .contains("Cannot read the offset of early-0: its pod is Pending")
                .doesNotContain("not allowed");
    }

    @Test
    void a_restart_that_an_older_operator_would_ignore_is_not_requested() {
        Kubectl.Result result = kubectl.run("restart", "orders", "--no-wait");

        assertThat(result.printed()).contains("newer than 0.3.0", "legacy, orders-s1");
        assertThat(result.code()).isOne();
        assertThat(RestartRequest.on(SERVER.client()
                        .resources(RedisShardedSet.class)
                        .inNamespace(NAMESPACE)
                        .withName("orders")
                        .require()))
                .isEmpty();
    }

    @Test
    void a_user_without_access_to_sharded_sets_keeps_replica_sets_and_learns_the_cause() throws IOException {
        createAll("""
                ---
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: reader}}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader},
                 rules: [{apiGroups: [redisreplicaset.io], resources: [redisreplicasets], verbs: [get]}]}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader},
                 roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: reader}]}
                """);
        String token = SERVER.client()
                .serviceAccounts()
                .inNamespace(NAMESPACE)
                .withName("reader")
                .tokenRequest()
                .getStatus()
                .getToken();
        Kubectl reader = Kubectl.of(
                new ConfigBuilder(SERVER.client().getConfiguration())
                        .withOauthToken(token)
                        .build(),
                NAMESPACE,
                directory);

        await().atMost(OperatedSet.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(reader.run("status", "legacy").printed()).contains("legacy is Running"));
        assertThat(reader.run("status", "orders").printed()).contains("sharded sets cannot be read", "forbidden");
    }

    @Test
    void the_bundle_has_the_sharded_set_and_all_its_shards_but_no_secret() throws IOException {
        createAll("""
                ---
                {apiVersion: v1, kind: Service, metadata: {name: orders-external, labels: {LABEL: orders}},
                 spec: {ports: [{port: 7000}]}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: orders-auth, labels: {LABEL: orders}},
                 data: {password: aGlkZGVu}}
                """.replace("LABEL", Labels.SHARDED_SET));

        Map<String, String> texts = kubectl.bundle("orders", directory.resolve("orders.zip"));

        assertThat(texts).containsKeys("redisshardedset.yaml", "shards/legacy.yaml", "shards/orders-s1.yaml");
        assertThat(texts.get("services.yaml")).contains("orders-external");
        assertThat(texts.get("pods.yaml")).contains("legacy-0", "orders-s1-0");
        assertThat(texts.get("events.yaml")).contains("legacy failed", "orders-s1 failed");
        assertThat(texts.get("failovers.txt")).contains("legacy failed", "orders-s1 failed");
        assertThat(texts.toString())
                .contains("nodes/legacy-0.log", "nodes/orders-s1-0.log")
                .doesNotContain("twin", "aGlkZGVu");
        assertThat(kubectl.bundle("rrsharded/twin", directory.resolve("twin.zip"))
                        .get("shards/twin-s1.yaml"))
                .contains("does not exist");
    }

    private static void createReplicaSet(String name, String spec) {
        HasMetadata set = create(
                "RedisReplicaSet",
                name,
                spec,
                "{phase: Running, master: SET-0, nodes: [{name: SET-0}, {name: SET-1}]}".replace("SET", name));
        createAll("""
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s-0, labels: {%2$s: %1$s}},
                 spec: {containers: [{name: node, image: none}]}}
                ---
                {apiVersion: v1, kind: Event, metadata: {name: %1$s}, reason: FailoverStarted, message: %1$s failed,
                 lastTimestamp: '2026-01-01T00:00:00Z', involvedObject: {name: %1$s, namespace: %3$s, uid: %4$s}}
                """.formatted(name, Labels.SET, NAMESPACE, set.getMetadata().getUid()));
    }

    private static HasMetadata create(String kind, String name, String spec, String status) {
        var resource = SERVER.client()
                .resource("""
                ---
                {apiVersion: redisreplicaset.io/v1alpha1, kind: %s, metadata: {name: %s}, spec: %s, status: %s}
                """.formatted(kind, name, spec, status))
                .inNamespace(NAMESPACE);
        resource.create();
        return resource.patchStatus();
    }

    private static void createAll(String yaml) {
        SERVER.client().resourceList(yaml).inNamespace(NAMESPACE).create();
    }
}
