package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `kubectl rrs top` on a running sharded set. The key `bar` is in the first shard, and `foo` in the second.
final class TopIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private static final String NAMESPACE = "plugin-top";
    private static final String HOSTILE = "{foo}\033[2J\n";
    private static final String HOSTILE_SHOWN = "\"{foo}\\x1b[2J\\x0a\"";

    private final KubernetesClient client = SERVER.client();

    @Test
    void top_merges_all_shards_and_leaves_each_data_node_as_it_was(@TempDir Path disks) throws Exception {
        CommittedCrd.applySharded(client);
        try (OperatedNamespace here = OperatedNamespace.open(client, NAMESPACE, disks)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("""
                    shards: 2
                    spreadMasters: false
                    template: {replicas: 1, terminationGracePeriodSeconds: 3,
                               failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}}
                    """);
            orders.awaitRunning(2);
            orders.call("SETRANGE", HOSTILE, "1999999", "x");
            orders.call("EVAL", "for i = 1, 5000 do redis.call('HSET', KEYS[1], i, i) end return 1", "1", "bar");
            orders.call("EVAL", "for i = 1, 3000 do redis.call('SET', '{bar}' .. i, i) end return 1", "1", "bar");
            assertThat(orders.callShard("orders-s0", "HOTKEYS", "START", "METRICS", "2", "CPU", "NET"))
                    .isEqualTo("OK");
            Kubectl kubectl = Kubectl.of(client.getConfiguration(), NAMESPACE, disks);

            try (var _ = new FakePortForwarder(client, NAMESPACE)) {
                var top = new FutureTask<>(() -> kubectl.run("top", "orders", "--seconds", "3"));
                Thread.startVirtualThread(top);
                await().atMost(OperatedShardedSet.TIMEOUT).until(() -> {
                    orders.callShard("orders-s0", "HGET", "bar", "1");
                    orders.callShard("orders-s1", "GETRANGE", HOSTILE, "0", "999");
                    return top.isDone();
                });

                String printed = top.get().printed();
                assertThat(printed)
                        .doesNotContain("\033")
                        .contains("orders-s0-0: showing another client's HOTKEYS session")
                        .containsSubsequence(
                                "Hot keys by network\n",
                                "100.0%   orders-s1-0   " + HOSTILE_SHOWN + "\n",
                                "100.0%   orders-s0-0   bar\n",
                                "Busy slots\n",
                                "Big keys\n",
                                "MiB",
                                "string   2000000   0    orders-s1-0   " + HOSTILE_SHOWN + "\n",
                                "hash     5000      0    orders-s0-0   bar\n")
                        .containsPattern("\n5061 .* 3001 +orders-s0-0\n")
                        .containsPattern("\n12182 .* 1 +orders-s1-0\n")
                        .containsPattern("\nstrings +3000 +0 +0 +0 +1 +0\n");
                assertThat(top.get().code()).as(printed).isZero();

                assertThat(orders.callShard("orders-s0", "INFO", "hotkeys")).contains("hotkeys-tracking-active:1");
                await().atMost(OperatedShardedSet.TIMEOUT)
                        .until(() ->
                                orders.callShard("orders-s1", "INFO", "memory").contains("mem_traffic_stats:0"));

                assertThat(kubectl.run("top", "orders", "--node", "orders-s1-0", "--seconds", "0")
                                .printed())
                        .contains(HOSTILE_SHOWN)
                        .doesNotContain("orders-s0", "Hot keys");
            }
            Kubectl.Result unreachable = kubectl.run("top", "orders", "--seconds", "0");
            assertThat(unreachable.printed()).contains("orders-s0-0: not examined: ", "orders-s1-0: not examined: ");
            assertThat(unreachable.code()).isEqualTo(1);
            assertThat(kubectl.run("top", "orders", "--count", "65").printed())
                    .contains("--count: expected 1 to 64, got 65");
        }
    }
}
