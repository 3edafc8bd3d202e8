package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.Binding;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.TlsSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;

/// What a plain Jedis pool notices of the changes of the second day: the operator over a real API server, real nodes,
/// `Quorum` and TLS. It measures, and is run by `config/bench/planned`.
@SuppressWarnings("deprecation") // JedisPool is what applications have
final class PlannedChangesBench {
    private static final String NAMESPACE = "planned";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    /// Until the code of the nodes and of the client is compiled.
    private static final int WARM_UP_WRITES = 2_000;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final OperatedSet set = new OperatedSet(client, NAMESPACE);

    @Test
    void a_plain_pool_sees_no_error_and_loses_no_write(@TempDir Path disks) throws IOException {
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        try (FakeKubelet _ = new FakeKubelet(client, NAMESPACE, RealNode.PROGRAM, disks);
                OperatorProcess _ = operator()) {
            set.create("{durability: Quorum, tls: {}, resources: {limits: {memory: 512Mi}}}");
            set.awaitRunning();
            eventually(() -> told("uri").startsWith("rediss:"));
            JedisPool pool = new JedisPool(
                    new GenericObjectPoolConfig<>(),
                    service(),
                    binding().login().build());
            try (PooledCounter counter = new PooledCounter(pool)) {
                eventually(() -> counter.count() > WARM_UP_WRITES);
                measure("planned switchover", counter, _ -> switchOver());
                measure("changed maxmemory", counter, this::changeMaxmemory);
                measure("rotated password", counter, this::rotatePassword);
                measure("renewed certificate", counter, this::renewCertificate);
            }
        }
    }

    private void measure(String what, PooledCounter counter, IntConsumer change) {
        List<Long> millis = new ArrayList<>();
        long before = counter.count();
        for (int round = 0; round < Integer.getInteger("rrs.planned.rounds", 10); round++) {
            counter.takeLongestGap();
            change.accept(round);
            millis.add(counter.takeLongestGap().toMillis());
            long acknowledged = counter.count();
            try (Jedis newcomer = connect()) {
                assertThat(Long.parseLong(newcomer.get("counter"))).isGreaterThanOrEqualTo(acknowledged);
            }
        }
        assertThat(counter.complaints()).as(what).isEmpty();
        List<Long> sorted = millis.stream().sorted().toList();
        System.out.printf(
                "figure  %-20s longest gap of writes, ms: median %d, worst %d; errors: 0; writes lost or doubled: 0 of"
                        + " %d; rounds: %s%n",
                what, sorted.get(sorted.size() / 2), sorted.getLast(), counter.count() - before, millis);
    }

    private void switchOver() {
        String target = "cache-" + (Integer.parseInt(set.master().substring("cache-".length())) + 1) % 3;
        annotate("redisreplicaset.io/switchover-to", target);
        eventually(() -> set.master().equals(target)
                && !client.resources(RedisReplicaSet.class)
                        .inNamespace(NAMESPACE)
                        .withName("cache")
                        .require()
                        .getMetadata()
                        .getAnnotations()
                        .containsKey("redisreplicaset.io/switchover-to"));
        set.awaitRunning();
    }

    private void changeMaxmemory(int round) {
        String bytes = Long.toString((100L + round) << 20);
        set.patch("{config: {maxmemory: '" + bytes + "'}}");
        eventually(() -> {
            try (Jedis master = connect()) {
                return master.configGet("maxmemory").containsValue(bytes);
            }
        });
    }

    private void rotatePassword(int round) {
        String password = "rotated-" + round;
        client.secrets()
                .inNamespace(NAMESPACE)
                .withName("cache-auth")
                .patch(MERGE, "{\"stringData\": {\"password\": \"" + password + "\"}}");
        annotate("look", password);
        eventually(() -> told("password").equals(password));
    }

    /// With another CA, which is the longest way.
    private void renewCertificate(int round) {
        String authority = told("ca.crt");
        client.secrets().inNamespace(NAMESPACE).withName("cache-tls-ca").delete();
        annotate("look", "renewed-" + round);
        eventually(() -> !told("ca.crt").contains(authority)
                && set.status().conditions().stream()
                        .anyMatch(each -> each.type() == ConditionType.TLS_READY
                                && each.reason().equals("CertificateInForce")));
    }

    /// Any annotation makes the operator read the Secrets now, and not within a minute.
    private void annotate(String name, String value) {
        client.resources(RedisReplicaSet.class)
                .inNamespace(NAMESPACE)
                .withName("cache")
                .patch(MERGE, "{\"metadata\": {\"annotations\": {\"" + name + "\": \"" + value + "\"}}}");
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions()
                .until(condition);
    }

    private Binding binding() {
        return new Binding(TlsSecret.files(client.secrets()
                .inNamespace(NAMESPACE)
                .withName("cache-connection")
                .require()));
    }

    private String told(String key) {
        return binding().files().getOrDefault(key, "");
    }

    /// Where the Service leads now.
    private HostAndPort service() {
        String address = client.pods()
                .inNamespace(NAMESPACE)
                .withName(set.leadsTo())
                .require()
                .getStatus()
                .getPodIP();
        return new HostAndPort(address, NodePorts.MASTER);
    }

    private Jedis connect() {
        return new Jedis(service(), binding().login().build());
    }

    private OperatorProcess operator() throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client.getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(Set.of(NAMESPACE), "node:1", "operator:1", false, "lease", NAMESPACE, 0),
                own,
                "operator");
        process.start();
        return process;
    }
}
