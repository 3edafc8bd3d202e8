package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.UnixSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;

/// Runs `rrs local` on a sharded set with one data node per shard.
final class LocalShardingIT {
    private static final int KEYS = 500;
    private static final int PORTS = 3 * LocalOptions.SHARD_OFFSET;

    @Test
    void a_sharded_set_scales_out_and_in_under_writes_and_resumes_after_a_kill(@TempDir Path directory)
            throws Exception {
        int port = FreePorts.findConsecutive(PORTS);
        Map<String, String> acknowledged = new HashMap<>();
        RunningSet.save(directory, spec(1));
        RunningSet first = RunningSet.startOn(directory, port);
        try {
            first.awaitPrinted(running(1));
            scaleUnderWrites(first, 2, acknowledged);
            UnixSignal.KILL.to(first.pid());
        } finally {
            first.stop();
        }
        await().atMost(RunningSet.TIMEOUT).until(() -> FreePorts.areFree(port, PORTS));

        RunningSet second = RunningSet.startOn(directory, port);
        try {
            second.awaitPrinted(running(2));
            scaleUnderWrites(second, 1, acknowledged);
            assertThat(second.dataDirectory().resolve("cache-s1")).doesNotExist();
            assertThat(second.nodePids()).hasSize(1);
            try (RedisClusterClient client = second.clusterClient()) {
                acknowledged.forEach(
                        (key, value) -> assertThat(client.get(key)).as(key).isEqualTo(value));
            }
        } finally {
            second.stop();
        }
    }

    private static void scaleUnderWrites(RunningSet set, int shards, Map<String, String> acknowledged)
            throws IOException {
        try (RedisClusterClient client = set.clusterClient()) {
            write(client, KEYS, acknowledged);
            set.skipOutput();
            set.save(spec(shards));
            set.awaitThat(shards + " shards", () -> {
                write(client, KEYS / 20, acknowledged);
                return set.hasPrinted(running(shards));
            });
        }
    }

    private static String running(int shards) {
        return shards + (shards == 1 ? " shard serves" : " shards serve") + " all slots";
    }

    private static void write(RedisClusterClient client, int keys, Map<String, String> acknowledged) {
        for (int i = 0; i < keys; i++) {
            String value = String.valueOf(acknowledged.size());
            try {
                assertThat(client.set("key:" + value, value)).isEqualTo("OK");
                acknowledged.put("key:" + value, value);
            } catch (JedisDataException refused) {
                // A handover can outlast a request's wait on a starved machine.
                assertThat(refused).hasMessageStartingWith("TRYAGAIN");
            }
        }
    }

    private static String spec(int shards) {
        return """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisShardedSet
            metadata: {name: cache}
            spec:
              shards: %d
              template: {replicas: 1, terminationGracePeriodSeconds: 1, failover: {detectionTimeoutMillis: 5000}}
            """.formatted(shards);
    }
}
