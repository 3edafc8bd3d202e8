package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StatusTextTest {
    private static String text(String status, Map<String, Long> offsets) {
        String yaml = "{metadata: {name: cache, namespace: shop}, spec: {}, status: " + status + "}";
        RedisReplicaSet set = new KubernetesSerialization().unmarshal("---\n" + yaml, RedisReplicaSet.class);
        return String.join("\n", StatusText.lines(set, offsets)) + "\n";
    }

    @Test
    void prints_the_replication_tree_with_lags_and_only_abnormal_conditions() {
        String status = """
                {phase: Degraded, phaseReason: 4 of 5 nodes serve, epoch: 3, master: cache-1,
                 nodes: [
                   {name: cache-0},
                   {name: cache-1, role: master, ready: true, linkStatus: none},
                   {name: cache-2, role: replica, ready: true, linkStatus: up, upstream: cache-1},
                   {name: cache-3, role: replica, ready: true, linkStatus: up, upstream: cache-1},
                   {name: cache-4, role: replica, ready: true, linkStatus: up, upstream: cache-2}],
                 conditions: [
                   {type: Ready, status: "False", reason: R, message: one is missing},
                   {type: QuorumMet, status: "True", reason: R, message: fine},
                   {type: Obstructed, status: "False", reason: R, message: fine},
                   {type: Stalled, status: "False", reason: R, message: fine},
                   {type: Reconciling, status: "True", reason: R, message: one is missing},
                   {type: Paused, status: "False", reason: R, message: fine}]}
                """;

        assertThat(text(status, Map.of("cache-1", 1_000L, "cache-2", 1_020L, "cache-4", 400L)))
                .isEqualTo("""
                        shop/cache is Degraded in epoch 3: 4 of 5 nodes serve

                        NODE            ROLE        READY   LINK   OFFSET   LAG
                        cache-1         master      true           1000
                        ├─ cache-2      replica     true    up     1020     0 B
                        │  └─ cache-4   replica     true    up     400      600 B
                        └─ cache-3      replica     true    up     ?        ?
                        cache-0         no answer   false          ?

                        Not Ready: one is missing
                        """);
    }

    @Test
    void nodes_in_a_replication_cycle_are_each_printed_once() {
        String status = "{phase: Blocked, nodes: [{name: a, upstream: b}, {name: b, upstream: a}]}";

        assertThat(text(status, Map.of())).containsOnlyOnce("\na ").containsOnlyOnce("└─ b");
    }

    @Test
    void prints_the_last_verification() {
        String status = "{phase: Running, verification: {result: Equal, message: the same keys,"
                + " finishedAt: '2026-12-30T10:00:00.250Z'}}";

        assertThat(text(status, Map.of())).contains("Last verification, at 2026-12-30T10:00:00Z: the same keys");
    }

    @Test
    void reports_that_no_operator_has_reconciled_the_set() {
        assertThat(text("{}", Map.of())).contains("no operator has reconciled it");
    }

    @Test
    void parses_an_offset_in_prometheus_scientific_notation() {
        assertThat(StatusCommand.offset("# TYPE x\nrrs_node_replication_offset_bytes 1.2345678901E10\n"))
                .contains(12_345_678_901L);
    }

    @Test
    void shows_the_last_data_loss() {
        String status =
                "{phase: Running, lastDataLoss: {epoch: 2, how: all disks are gone, at: '2026-05-01T12:00:00.5Z'}}";

        assertThat(text(status, Map.of())).contains("Last data loss, at 2026-05-01T12:00:00Z: all disks are gone");
    }

    @Test
    void shows_the_backlog_throttling_and_full_syncs() {
        String status = """
                {phase: Running, nodes: [
                  {name: a, backlog: {reachSeconds: 60, diskError: No space left on device, throttledBy: b}},
                  {name: b, lastFullSync: {from: a, reason: Diverged, attempts: 2, at: "2026-01-02T03:04:05.678Z"}}]}
                """;

        assertThat(text(status, Map.of())).endsWith("""
                The backlog of a holds at least 60 s of writes
                The disk backlog of a fails: No space left on device
                a slows writes so that b can keep up
                Last full sync of b: at 2026-01-02T03:04:05Z from a (Diverged, attempt 2)
                """);
    }
}
