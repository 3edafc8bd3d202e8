package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.RealRedisCluster;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.reconcile.kube.Warnings;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.Pem;
import io.redisreplicaset.operator.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Sharded sets against a real API server and real data nodes. The operator has only its shipped permissions.
final class ShardedSetIT {
    /// Keys in the slots 5061 and 12182, which two shards divide between them.
    private static final List<String> KEYS = List.of("bar", "foo");

    /// A busy machine must not cause a failover. The isolation timeout delays each round, so it is short.
    private static final String FAILOVER = "failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}";

    private static final String PERSISTENT = "{replicas: 1, tls: {}, persistence: {enabled: true, size: 1Gi}, "
            + "terminationGracePeriodSeconds: 3, " + FAILOVER + "}";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @BeforeAll
    static void installCrd() {
        CommittedCrd.applySharded(SERVER.client());
    }

    @Test
    void a_sharded_set_keeps_its_keys_through_scaling_and_recreation(@TempDir Path disks) throws Exception {
        try (OperatedNamespace here = open("sharded", disks, _ -> true)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 2, template: " + PERSISTENT + "}");
            orders.awaitRunning(2);
            write(orders, "first");
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "sharded", disks);
            assertThat(kubectl.run("status", "orders").printed())
                    .containsPattern("orders-s1 +\\w+ +orders-s1-0 +8192 +8192-16383");
            certifiesAnnouncedAddresses(orders);
            rotatesThePassword(orders);
            revertsAManualEdit(orders);
            offersAllNodesWithSelfElection(orders);
            refusesAnInvalidTemplate(orders);
            reusesThePvcsOfARemovedShard(orders);
            pausesAndHibernatesAllShards(orders);
            recoversADeletedAndAnOrphanedShard(orders);

            // The new resource asks for fewer shards than the PVCs hold.
            orders.resource().delete();
            orders.collectGarbage();
            orders.create("{shards: 1, template: " + PERSISTENT + "}");
            orders.awaitRunning(1);
            assertValues(orders, "second");
        }
    }

    @Test
    void a_shard_whose_volume_is_gone_blocks_until_the_loss_is_approved(@TempDir Path disks) throws Exception {
        String spec = "{shards: 2, template: {replicas: 1, persistence: {enabled: true, size: 1Gi}, " + FAILOVER + "}}";
        try (OperatedNamespace here = open("volume-gone", disks, _ -> true)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create(spec);
            orders.awaitRunning(2);
            write(orders, "kept");

            orders.resource().delete();
            await().atMost(OperatedShardedSet.TIMEOUT).untilAsserted(() -> {
                orders.collectGarbage();
                assertThat(orders.all(Pod.class).list().getItems()).isEmpty();
            });
            var pvcs = orders.all(PersistentVolumeClaim.class).withLabels(Labels.selector("orders-s1"));
            pvcs.resources()
                    .forEach(pvc ->
                            pvc.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}"));
            pvcs.delete();
            Files.move(disks.resolve("orders-s1-0"), disks.resolve("lost"));
            orders.create(spec);

            orders.awaitPhase(Phase.BLOCKED, "orders-s1 lacks the data of 8192 slots");
            assertThat(orders.status().lastDataLoss()).isNull();
            assertThat(orders.status().phaseReason())
                    .endsWith(
                            "kubectl -n volume-gone annotate --overwrite rrsharded orders redisreplicaset.io/allow-data-loss=1");
            orders.merge("metadata: {annotations: {redisreplicaset.io/allow-data-loss: '1'}}");
            orders.awaitRunning(2);

            assertThat(orders.call("GET", "bar")).isEqualTo("kept");
            assertThat(orders.call("EXISTS", "foo")).isEqualTo("0");
            assertThat(orders.status())
                    .extracting("lastDataLoss.how")
                    .isEqualTo("orders-s1 lacks the data of 8192 slots");
            assertThat(orders.resource().require().getMetadata().getAnnotations())
                    .isEmpty();
        }
    }

    @Test
    void a_running_set_is_adopted_by_a_sharded_set_once_the_sharding_rbac_rules_are_granted(@TempDir Path disks)
            throws Exception {
        String spec = "{replicas: 2, " + FAILOVER + "}";
        try (OperatedNamespace here =
                open("adopting", disks, rule -> !rule.getResources().contains("redisshardedsets"))) {
            here.set().create(spec);
            here.set().awaitRunning();
            assertThat(here.call(here.set().master(), "MSET", "bar", "kept", "foo", "kept"))
                    .isEqualTo("OK");
            String password =
                    NodeSecret.password(here.secret("cache-auth"), "password").orElseThrow();
            grant("adopting", _ -> true);

            OperatedShardedSet clash = new OperatedShardedSet(here, "cache");
            clash.create("shards: 1");
            clash.awaitPhase(Phase.BLOCKED, "Service cache already exists and is not owned by this set");
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 1, adopt: cache}");
            orders.awaitPhase(Phase.BLOCKED, "spec.template.replicas: expected 2, got 3");

            try (CountingWriter writer = new CountingWriter(here.set(), "count")) {
                orders.merge("spec: {template: " + spec + "}");
                orders.awaitRunning(1);
                writer.assertNoneIsLost();
            }

            assertThat(orders.call("MGET", "bar", "foo")).isEqualTo("kept kept");
            assertThat(orders.call("CLUSTER", "SLOTS")).startsWith("0 16383 ");
            assertThat(orders.connection()).containsEntry("password", password);
            assertThat(here.secret("cache-auth")
                            .hasOwnerReferenceFor(orders.resource().require()))
                    .isTrue();
        }
    }

    @Test
    void a_redis_cluster_with_tls_is_imported_and_cut_over_with_the_plugin(@TempDir Path disks) throws Exception {
        try (RealRedisCluster source = new RealRedisCluster();
                OperatedNamespace here = open("importing-cluster", disks, _ -> true)) {
            TestCertificates authority = new TestCertificates(Instant.now());
            Map<String, String> byAddress = authority.issue("IP:127.0.0.1").files();
            source.start(
                    disks,
                    List.of(
                            byAddress,
                            authority.issue(RealRedisCluster.SECOND_HOSTNAME).files(),
                            byAddress));
            source.first().ask("SET", "bar", "imported");
            source.second().ask("SET", "foo", "imported");
            for (RealRedis node : source.nodes()) {
                node.ask(ImportIT.documentedAclCommand());
                node.ask("ACL", "SETUSER", "importer", "+cluster|nodes");
            }
            source.replica().ask("ACL", "SETUSER", "importer", "-config|set");
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 2, template: {replicas: 1, " + FAILOVER + "}, source: {host: 127.0.0.1, port: "
                    + RealRedisCluster.tlsPort(source.first()) + ", username: importer, secretRef: {name: absent}}}");
            orders.awaitPhase(Phase.CREATING, "Secret absent has no key password");
            here.createSecret("old", Map.of("password", "PASSWORD"));
            orders.merge("spec: {source: {secretRef: {name: old}}}");
            followTlsAdvice(orders, authority);
            orders.awaitPhase(Phase.CREATING, "The shards follow all masters");

            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "importing-cluster", disks);
            await().atMost(OperatedShardedSet.TIMEOUT)
                    .until(() -> kubectl.run("cutover", "orders").printed(), text -> text.contains("NOPERM"));
            assertThat(source.first().ask("SET", "bar", "imported")).isEqualTo("OK");
            source.replica().ask("ACL", "SETUSER", "importer", "+config|set");
            await().atMost(OperatedShardedSet.TIMEOUT)
                    .until(() -> kubectl.run("cutover", "orders").printed(), text -> text.contains("no write was"));

            orders.merge("spec: {source: null}");
            orders.awaitRunning(2);
            assertValues(orders, "imported");
            assertThat(orders.status().source()).isNull();
        }
    }

    private static void followTlsAdvice(OperatedShardedSet orders, TestCertificates authority) {
        orders.here().createSecret("right", authority.issue().files());
        orders.here()
                .createSecret(
                        "wrong", new TestCertificates(Instant.now()).issue().files());
        orders.awaitPhase(Phase.CREATING, "may require TLS");
        orders.merge("spec: {source: {tls: {caSecretName: wrong}}}");
        orders.awaitPhase(Phase.CREATING, "spec.source.tls.caSecretName");
        orders.merge("spec: {source: {tls: {caSecretName: right}}}");
        orders.awaitPhase(Phase.CREATING, "spec.source.tls.secretName");
        // The second master's certificate has only its hostname.
        orders.merge("spec: {source: {tls: {secretName: right, serverName: 127.0.0.1}}}");
        orders.awaitPhase(Phase.CREATING, "6383 slots of the source have no reachable master");
        orders.awaitPhase(Phase.CREATING, "spec.source.tls.serverName");
        orders.merge("spec: {source: {tls: {serverName: null}}}");
    }

    @Test
    void a_problem_of_a_shard_shows_in_the_events_and_the_plugin_of_its_sharded_set(@TempDir Path disks)
            throws Exception {
        try (OperatedNamespace here = open("problems", disks, _ -> true)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 1, template: {replicas: 1, " + FAILOVER + "}}");
            orders.awaitRunning(1);

            orders.merge("spec: {template: {config: {timeout: soon}}}");

            orders.awaitPhase(Phase.UPDATING, "orders-s0: orders-s0-0 refuses");
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(Warnings.in(client, "problems")
                                    .about(orders.resource().require()))
                            .anyMatch(event -> event.getReason().equals("ConfigRejected")
                                    && event.getMessage().startsWith("orders-s0: ")));
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), "problems", disks);
            assertThat(kubectl.run("status", "orders").printed()).contains("Not ConfigApplied: orders-s0: ");
        }
    }

    private static void certifiesAnnouncedAddresses(OperatedShardedSet orders) {
        String service = orders.all(Service.class)
                .withName("orders-s1")
                .require()
                .getSpec()
                .getClusterIP();
        String pod = orders.all(Pod.class)
                .withName("orders-s1-0")
                .require()
                .getStatus()
                .getPodIP();
        await().untilAsserted(() -> {
            Credentials second = orders.credentials(1);
            assertThat(second.leaf().getSubjectAlternativeNames())
                    .extracting(name -> name.getLast().toString())
                    .contains(service, pod, "orders.sharded.svc");
            assertThat(orders.connection())
                    .containsEntry("ca.crt", Pem.of(second.authorities()))
                    .containsEntry("host", "orders.sharded.svc");
        });
    }

    private static void rotatesThePassword(OperatedShardedSet orders) throws Exception {
        orders.all(Secret.class)
                .withName("orders-auth")
                .edit(secret ->
                        secret.edit().addToStringData("password", "rotated").build());
        orders.merge("metadata: {annotations: {example.com/reread: now}}");
        await().untilAsserted(() -> assertThat(orders.connection()).containsEntry("password", "rotated"));
        assertValues(orders, "first");
    }

    private static void offersAllNodesWithSelfElection(OperatedShardedSet orders) {
        Resource<Service> all = orders.all(Service.class).withName("orders-all");
        List<String> pods = uids(orders.all(Pod.class).list().getItems());

        orders.merge("spec: {template: {failover: {selfElection: true}}}");

        await().atMost(OperatedShardedSet.TIMEOUT).untilAsserted(() -> {
            assertThat(orders.connection()).containsEntry("all-host", "orders-all.sharded.svc");
            assertThat(orders.credentials(1).leaf().getSubjectAlternativeNames())
                    .extracting(name -> name.getLast().toString())
                    .contains("orders-all.sharded.svc");
        });
        orders.awaitRunning(2);
        Map<String, String> selector = all.require().getSpec().getSelector();
        assertThat(uids(orders.all(Pod.class).withLabels(selector).list().getItems()))
                .isEqualTo(pods);

        orders.merge("spec: {template: {failover: {selfElection: null}}}");

        await().atMost(OperatedShardedSet.TIMEOUT)
                .until(() -> all.get() == null && !orders.connection().containsKey("all-host"));
        orders.awaitRunning(2);
    }

    private static List<String> uids(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getUid()).toList();
    }

    private static void revertsAManualEdit(OperatedShardedSet orders) {
        OperatedSet shard = orders.shard(1);
        RedisReplicaSetSpec before = shard.set().require().getSpec();
        shard.patch("{shard: null, config: {maxmemory-policy: allkeys-lru}}");
        await().untilAsserted(() -> assertThat(shard.set().require().getSpec()).isEqualTo(before));
    }

    private static void refusesAnInvalidTemplate(OperatedShardedSet orders) {
        orders.merge("spec: {template: {config: {PORT: 1}}}");
        orders.awaitPhase(Phase.INVALID, "spec.template.config[PORT]");
        assertThat(orders.shard(0).set().require().getSpec().config()).isEmpty();
        orders.merge("spec: {template: {config: null}}");
    }

    private static void reusesThePvcsOfARemovedShard(OperatedShardedSet orders) throws Exception {
        orders.scale(1);
        orders.awaitRunning(1);
        assertThat(orders.shard(1).set().get()).isNull();
        assertValues(orders, "first");
        write(orders, "second");
        orders.collectGarbage();

        orders.scale(2);
        orders.awaitRunning(2);
        assertValues(orders, "second");
        assertThat(orders.callShard("orders-s1", "DBSIZE")).isEqualTo("1");
    }

    private static void pausesAndHibernatesAllShards(OperatedShardedSet orders) {
        await().until(() -> orders.status().servedSlots() == 16_384);
        orders.merge("spec: {template: {paused: true}}");
        await().untilAsserted(() -> assertThat(orders.status().shards())
                .extracting(ShardStatus::phase)
                .containsExactly(Phase.PAUSED, Phase.PAUSED));
        assertThat(orders.status().servedSlots()).isEqualTo(16_384);
        orders.merge("spec: {template: {paused: false, hibernated: true}}");
        orders.awaitPhase(Phase.HIBERNATED, "2 of 2");
    }

    private static void recoversADeletedAndAnOrphanedShard(OperatedShardedSet orders) {
        orders.shard(0)
                .set()
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"ownerReferences\": null}}");
        orders.shard(1).set().delete();
        RedisShardedSet parent = orders.resource().require();
        await().untilAsserted(() -> assertThat(
                        orders.all(RedisReplicaSet.class).list().getItems())
                .hasSize(2)
                .allMatch(shard -> shard.hasOwnerReferenceFor(parent)));
    }

    private static void write(OperatedShardedSet set, String value) throws Exception {
        for (String key : KEYS) {
            assertThat(set.call("SET", key, value)).isEqualTo("OK");
        }
    }

    private static void assertValues(OperatedShardedSet set, String value) throws Exception {
        for (String key : KEYS) {
            assertThat(set.call("GET", key)).as(key).isEqualTo(value);
        }
    }

    private OperatedNamespace open(String name, Path disks, Predicate<PolicyRule> granted) throws IOException {
        return OperatedNamespace.open(client, name, disks, config -> {
            grant(name, granted);
            return config.withImpersonateUsername(name);
        });
    }

    /// Gives the user `name` some of the operator's shipped permissions in the namespace `name`.
    private void grant(String name, Predicate<PolicyRule> granted) {
        String shipped = new CommittedFile("config/rbac/operator.yaml").text();
        ClusterRole role = (ClusterRole) client.resourceList(shipped).items().getFirst();
        client.resource(new RoleBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(name)
                        .endMetadata()
                        .withRules(role.getRules().stream().filter(granted).toList())
                        .build())
                .serverSideApply();
        client.resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: %1$s, namespace: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %1$s}]
                """.formatted(name)).serverSideApply();
        await("the role to take effect").until(() -> mayListPods(name));
    }

    private boolean mayListPods(String name) {
        SubjectAccessReview review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(name)
                .withNewResourceAttributes()
                .withVerb("list")
                .withResource("pods")
                .withNamespace(name)
                .endResourceAttributes()
                .endSpec()
                .build();
        return client.authorization()
                .v1()
                .subjectAccessReview()
                .create(review)
                .getStatus()
                .getAllowed();
    }
}
