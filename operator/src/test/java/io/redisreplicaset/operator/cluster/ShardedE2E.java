package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/// A cluster client that knows only the entry Service follows a scale-out and a failover, and loses no write.
final class ShardedE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static final int KEYS_PER_BATCH = 10;

    /// The entry Service and the password's Secret are named like those of a replica set.
    private final UserSet entry = CLUSTER.set("orders");

    private final AtomicInteger acknowledged = new AtomicInteger();

    @Test
    void a_cluster_client_follows_a_scale_out_and_a_killed_master() throws IOException, InterruptedException {
        assumeTrue(entry.servicesAreReachable(), "this machine is outside of the cluster's network");
        CLUSTER.client().resource("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisShardedSet
                metadata: {name: orders}
                spec:
                  shards: 1
                  template: {replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 3}
                """).inNamespace(CLUSTER.namespace()).create();
        retrying().untilAsserted(() -> assertRunning(1));

        try (RedisClusterClient client = retrying().until(this::connect, Objects::nonNull)) {
            CLUSTER.kubectl("scale", "rrsharded", "orders", "--replicas=2");
            writeUntil(client, () -> assertRunning(2));

            UserSet added = CLUSTER.set("orders-s1").awaitRunning(3);
            long epoch = added.status().masterEpoch();
            CLUSTER.signal(CLUSTER.namespace(), added.master(), "KILL");
            writeUntil(client, () -> assertThat(added.status().masterEpoch()).isGreaterThan(epoch));
            writeUntil(client, () -> assertRunning(2));

            assertThat(retrying().until(() -> missingKeys(client), Objects::nonNull))
                    .isEmpty();
            assertThat(client.getClusterNodes())
                    .containsKey(added.masterAddress().toString());
        }
        // The two shards divide these keys between them, so one is redirected through a second port-forward.
        for (String key : List.of("bar", "foo")) {
            // A switchover that spreads the masters after the failover may close the connection.
            retrying().untilAsserted(() -> {
                CLUSTER.plugin("cli", "orders", "SET", key, "forwarded");
                assertThat(CLUSTER.plugin("cli", "orders-s1", "GET", key)).isEqualTo("forwarded");
            });
        }
    }

    private RedisClusterClient connect() {
        return RedisClusterClient.builder()
                .nodes(Set.of(entry.masterAddress()))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .password(entry.password())
                        .build())
                .build();
    }

    private void writeUntil(RedisClusterClient client, Runnable assertion) {
        retrying().untilAsserted(() -> {
            for (int i = 0; i < KEYS_PER_BATCH; i++) {
                client.set(key(acknowledged.get()), "value");
                acknowledged.incrementAndGet();
            }
            assertion.run();
        });
    }

    private List<String> missingKeys(RedisClusterClient client) {
        return IntStream.range(0, acknowledged.get())
                .mapToObj(ShardedE2E::key)
                .filter(key -> !client.exists(key))
                .toList();
    }

    private static String key(int number) {
        return "order:" + number;
    }

    private static void assertRunning(int shards) {
        RedisShardedSetStatus status = CLUSTER.client()
                .resources(RedisShardedSet.class)
                .inNamespace(CLUSTER.namespace())
                .withName("orders")
                .require()
                .getStatus();
        assertThat(status.phase()).as("%s", status.phaseReason()).isEqualTo(Phase.RUNNING);
        assertThat(status.readyShards()).isEqualTo(shards);
    }

    /// Polls through client errors, since a Service may briefly have no endpoint.
    private static ConditionFactory retrying() {
        return await().atMost(UserSet.TIMEOUT).ignoreExceptionsInstanceOf(JedisException.class);
    }
}
