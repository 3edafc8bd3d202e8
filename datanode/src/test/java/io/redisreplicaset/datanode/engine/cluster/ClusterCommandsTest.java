package io.redisreplicaset.datanode.engine.cluster;

import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.WITHOUT_B;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import org.junit.jupiter.api.Test;

/// The replies of CLUSTER, in the formats of a Redis 7.4 cluster.
final class ClusterCommandsTest {
    private final ShardUnderTest shard = ShardUnderTest.serving();
    private final ClientUnderTest client = shard.node.client();

    @Test
    void a_shard_announces_cluster_mode() {
        assertThat(shard.ask("INFO")).contains("redis_mode:cluster", "cluster_enabled:1");
        assertThat(shard.ask("HELLO 3")).contains("\"mode\": \"cluster\"");
        assertThat(shard.ask("CONFIG GET cluster-enabled")).isEqualTo("[\"cluster-enabled\", \"yes\"]");
        assertThat(shard.ask("CLUSTER INFO"))
                .contains("state:ok", "slots_assigned:16384", "known_nodes:3", "size:2", "my_epoch:3");
        assertThat(shard.ask("CLUSTER HELP")).contains("+KEYSLOT <key>").doesNotContain("MEET");
        assertThat(shard.ask("CLUSTER KEYSLOT x{a}")).isEqualTo(":15495");
    }

    @Test
    void cluster_slots_and_cluster_shards_list_each_master_at_its_shard_address() {
        assertThat(client.send("CLUSTER SLOTS").replace("\"", ""))
                .isEqualTo("[[:0, :8191, [10.96.0.1, :6379, s0, [hostname, kv-s0]], [10.1.0.2, :7000, n1, []]],"
                        + " [:8192, :16383, [10.96.0.2, :6379, s1, []]]]");
        client.send("HELLO 3");
        assertThat(client.send("CLUSTER SLOTS")).contains("{\"hostname\": \"kv-s0\"}");
        assertThat(client.send("CLUSTER SHARDS").replace("\"", ""))
                .endsWith("{slots: [:8192, :16383], nodes: [{id: s1, port: :6379, ip: 10.96.0.2,"
                        + " endpoint: 10.96.0.2, role: master, replication-offset: :0, health: online}]}]");
    }

    @Test
    void cluster_nodes_shows_a_slot_change_before_the_routing_map_is_updated() {
        shard.serve(WITHOUT_B);
        assertThat(shard.ask("CLUSTER NODES"))
                .isEqualTo("\"s0 10.96.0.1:6379@0,kv-s0 myself,master - 0 0 3 connected 4000-8191\\n"
                        + "n1 10.1.0.2:7000@0 slave s0 0 0 3 connected\\n"
                        + "s1 10.96.0.2:6379@0 master - 0 0 5 connected 0-3999 8192-16383\\n\"");
    }

    @Test
    void a_node_reports_its_actual_role_while_the_routing_map_is_stale() {
        shard.cluster.nodeId("n1");
        assertThat(shard.ask("CLUSTER MYID")).isEqualTo("\"s0\"");
        assertThat(shard.ask("CLUSTER REPLICAS s0")).isEqualTo("[]");

        shard.becomeReplica("n0");
        assertThat(shard.ask("CLUSTER MYID")).isEqualTo("\"n0\"");
        assertThat(shard.ask("CLUSTER MYSHARDID")).isEqualTo("\"s0\"");
        assertThat(shard.ask("CLUSTER NODES")).contains("n0 :6379@0 myself,slave s0 ");
    }

    @Test
    void a_node_without_a_routing_map_lists_only_itself() {
        ShardUnderTest fresh = new ShardUnderTest();
        assertThat(fresh.ask("CLUSTER SLOTS")).isEqualTo("[]");
        assertThat(fresh.ask("CLUSTER NODES")).isEqualTo("\"n0 :6379@0 myself,master - 0 0 0 connected\\n\"");
        assertThat(fresh.ask("CLUSTER INFO")).contains("cluster_state:fail");
    }

    @Test
    void invalid_arguments_and_topology_changes_are_refused() {
        assertThat(shard.ask("CLUSTER REPLICAS x")).isEqualTo("-ERR Unknown node x");
        assertThat(shard.ask("CLUSTER REPLICAS n1")).isEqualTo("-ERR The specified node is not a master");
        assertThat(shard.ask("CLUSTER COUNTKEYSINSLOT 16384")).isEqualTo("-ERR Invalid slot");
        assertThat(shard.ask("CLUSTER GETKEYSINSLOT 1 -1")).isEqualTo("-ERR Invalid slot or number of keys");
        assertThat(shard.ask("CLUSTER ADDSLOTS 1")).endsWith("Change the RedisShardedSet instead");
    }
}
