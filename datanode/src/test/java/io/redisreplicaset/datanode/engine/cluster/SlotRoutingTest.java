package io.redisreplicaset.datanode.engine.cluster;

import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.LOWER_HALF;
import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.UNCONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.slots.SlotRecord;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/// Routing by hash slot. The error texts are those of a Redis 7.4 cluster.
final class SlotRoutingTest {
    private static final String MOVED_A = "-MOVED 15495 10.96.0.2:6379";
    private static final String TO_MASTER = "-MOVED 3300 10.96.0.1:6379";
    private static final String CROSS_SLOT = "-CROSSSLOT Keys in request don't hash to the same slot";

    private final ShardUnderTest shard = ShardUnderTest.serving();
    private final ClientUnderTest client = shard.node.client();

    @Test
    void a_key_of_another_shard_is_redirected_to_that_shards_address() {
        assertThat(shard.ask("SET b 1")).isEqualTo("+OK");
        assertThat(shard.ask("GET a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("WATCH a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("OBJECT ENCODING a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("XREAD STREAMS a 0")).isEqualTo(MOVED_A);
        assertThat(shard.ask("SSUBSCRIBE a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("SPUBLISH a x")).isEqualTo(MOVED_A);
        assertThat(client.sendPipeline("ASKING", "GET a")).isEqualTo("+OK\n" + MOVED_A);
    }

    @Test
    void keys_must_share_a_slot_even_within_one_shard() {
        assertThat(shard.ask("MGET b c")).isEqualTo(CROSS_SLOT);
        assertThat(shard.ask("MSET a 1 b 2")).isEqualTo(CROSS_SLOT);
        assertThat(shard.ask("SORT b STORE c")).isEqualTo(CROSS_SLOT);
        assertThat(shard.ask("MSET {b}1 a x{b} c")).isEqualTo("+OK");
    }

    @Test
    void json_commands_are_routed_by_all_their_keys() {
        assertThat(shard.ask("JSON.MGET b c $")).isEqualTo(CROSS_SLOT);
        assertThat(shard.ask("JSON.MSET b $ 1 c $ 2")).isEqualTo(CROSS_SLOT);
        assertThat(shard.ask("JSON.MGET a {a}1 $")).isEqualTo(MOVED_A);
        assertThat(shard.ask("JSON.DEBUG MEMORY a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("JSON.MSET b $ 1 {b}1 $ 2")).isEqualTo("+OK");
    }

    @Test
    void authentication_is_checked_before_a_redirect_reveals_an_address() {
        client.send("CONFIG SET requirepass secret");
        assertThat(shard.ask("GET a")).startsWith("-NOAUTH");
    }

    @Test
    void a_transaction_is_routed_when_it_is_queued_and_again_at_exec() {
        assertThat(client.sendPipeline("MULTI", "GET a", "EXEC")).startsWith("+OK\n" + MOVED_A + "\n-EXECABORT");
        assertThat(client.sendPipeline("MULTI", "SET b 1", "PING", "GET c", "EXEC"))
                .endsWith("QUEUED\n" + CROSS_SLOT);
        assertThat(client.sendPipeline("MULTI", "GET b", "PING", "EXEC")).endsWith("[nil, +PONG]");
    }

    @Test
    void a_replica_serves_reads_only_after_readonly() {
        shard.becomeReplica("n1");
        assertThat(client.send("GET b")).isEqualTo(TO_MASTER);
        assertThat(shard.ask("EVAL", "return redis.call('get','b')", "0")).contains("non local key");
        assertThat(shard.ask("SSUBSCRIBE b")).isEqualTo("[\"ssubscribe\", \"b\", :1]");

        client.send("READONLY");
        assertThat(client.send("GET b")).isEqualTo("nil");
        assertThat(client.send("GET a")).isEqualTo(MOVED_A);
        assertThat(client.send("SET b 1")).isEqualTo(TO_MASTER);
        assertThat(client.send("SPUBLISH b 1")).isEqualTo(TO_MASTER);
        assertThat(client.send("FLUSHALL")).startsWith("-READONLY");
        assertThat(client.sendPipeline("READWRITE", "GET b")).endsWith(TO_MASTER);
        assertThat(client.sendPipeline("READONLY", "RESET", "GET b")).endsWith(TO_MASTER);
    }

    @Test
    void readonly_survives_a_switchover() {
        client.connection.asksForMaster = true;
        client.send("READONLY");
        shard.node.wiring.roleChange().handOffToNextMaster();

        EngineUnderTest next = ShardUnderTest.serving().node;
        ClientUnderTest carried = next.client();
        next.sessions.receive(carried.client(), client.connection.carriedState);
        assertThat(carried.send("CLIENT INFO")).contains(" flags=r ");
    }

    @Test
    void a_shard_unsure_of_its_slots_returns_clusterdown_for_its_own_keys_and_moved_for_others() {
        shard.serve(UNCONFIRMED);
        assertThat(shard.ask("GET b")).isEqualTo("-CLUSTERDOWN The cluster is down");
        assertThat(shard.ask("DBSIZE")).startsWith("-CLUSTERDOWN");
        assertThat(shard.ask("FLUSHALL")).startsWith("-CLUSTERDOWN");
        assertThat(shard.ask("EVAL", "return redis.call('flushall')", "0")).contains("while the cluster is down");
        assertThat(shard.ask("GET a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("PING")).isEqualTo("+PONG");
        assertThat(shard.ask("CLUSTER INFO")).contains("cluster_state:fail");
    }

    @Test
    void a_node_without_a_routing_map_serves_its_own_slots() {
        ShardUnderTest restarted = new ShardUnderTest();
        restarted.serve(LOWER_HALF);
        assertThat(restarted.ask("SET b 1")).isEqualTo("+OK");
        assertThat(restarted.ask("GET a")).isEqualTo("-CLUSTERDOWN Hash slot not served");
    }

    @Test
    void sort_patterns_need_the_hash_tag_of_the_key() {
        assertThat(shard.ask("SORT b BY {b}* GET # GET {b}*->f")).isEqualTo("[]");
        assertThat(shard.ask("SORT b BY nosort")).isEqualTo("[]");
        assertThat(shard.ask("SORT b BY *{b}")).startsWith("-ERR BY option of SORT denied in Cluster mode");
        assertThat(shard.ask("SORT b BY b*")).startsWith("-ERR BY option of SORT denied in Cluster mode");
        assertThat(shard.ask("SORT b GET {c}*")).startsWith("-ERR GET option of SORT denied in Cluster mode");
    }

    @Test
    void the_flags_of_a_script_decide_which_undeclared_keys_it_may_use() {
        String getC = "return redis.call('get','c')";
        assertThat(shard.ask("EVAL", getC, "1", "a")).isEqualTo(MOVED_A);
        assertThat(shard.ask("EVAL", getC, "1", "b")).isEqualTo("nil");
        assertThat(shard.ask("EVAL", "#!lua flags=allow-cross-slot-keys\n" + getC, "1", "b"))
                .isEqualTo("nil");
        assertThat(shard.ask("EVAL", "#!lua\n" + getC, "1", "b")).contains("keys that do not hash to the same slot");
        assertThat(shard.ask("EVAL", "#!lua\nredis.call('get','b') " + getC, "0"))
                .contains("keys that do not hash");
        assertThat(shard.ask("EVAL", "#!lua flags=no-cluster\n" + getC, "0"))
                .startsWith("-ERR Can not run script on cluster");
        assertThat(shard.ask("EVAL", "return redis.call('set','a',1)", "0")).contains("non local key");
        assertThat(shard.ask("EVAL", "return redis.call('mget','b','c')", "0"))
                .startsWith("-ERR Command 'mget' in script");

        shard.ask("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() " + getC + " end)");
        assertThat(shard.ask("FCALL f 1 c")).isEqualTo("nil");
        assertThat(shard.ask("FCALL f 1 b")).contains("keys that do not hash to the same slot");
    }

    @Test
    void cross_slot_commands_are_allowed_and_counted_only_while_the_cluster_has_one_shard() {
        ShardUnderTest only = new ShardUnderTest();
        only.serve(SlotRecord.absent(0).atPromotion(true));
        assertThat(only.ask("EVAL", "return redis.call('get',KEYS[1])", "1", "a"))
                .isEqualTo("nil");
        assertThat(only.cluster.crossSlotRequests()).isZero();
        assertThat(only.ask("MSET a 1 b 2")).isEqualTo("+OK");
        assertThat(only.ask("SORT c BY x*")).isEqualTo("[]");
        assertThat(only.ask("EVAL", "return redis.call('get','a')", "0")).isEqualTo("\"1\"");
        assertThat(only.ask("SWAPDB 0 1")).isEqualTo("+OK");
        assertThat(only.cluster.crossSlotRequests()).isEqualTo(4);
        assertThat(only.node.client().sendPipeline("SELECT 1", "CLUSTER COUNTKEYSINSLOT 3300"))
                .isEqualTo("+OK\n:1");

        only.cluster.map(ShardUnderTest.MAP);
        assertThat(only.ask("MSET a 1 b 2")).isEqualTo(CROSS_SLOT);
        assertThat(only.ask("SWAPDB 0 1")).isEqualTo("-ERR SWAPDB is not allowed in cluster mode");
    }

    @Test
    void a_replica_being_converted_to_a_shard_serves_reads_without_redirects() {
        ShardUnderTest adopted = new ShardUnderTest();
        adopted.becomeReplica("n1");
        adopted.node.fromUpstream("SET", "a", "1");
        assertThat(adopted.ask("GET a")).isEqualTo("\"1\"");
        assertThat(adopted.ask("SET a 2")).startsWith("-READONLY");
    }

    @Test
    void routing_a_command_to_its_slot_allocates_no_heap_memory() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Request[] requests = {Request.of("SET", "b", "value"), Request.of("EXISTS", "b", "{b}1")};
        client.sendPipeline("SET b value", "EXISTS b {b}1");
        int runs = 40_000;

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < runs; i++) {
            shard.node.engine.beginBurst(client.client());
            shard.node.engine.run(client.client(), requests[i % 2]);
        }
        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / runs).isLessThan(16);
    }
}
