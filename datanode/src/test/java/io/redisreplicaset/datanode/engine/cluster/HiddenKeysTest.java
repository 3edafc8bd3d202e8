package io.redisreplicaset.datanode.engine.cluster;

import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.SLOT_OF_B;
import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.WITHOUT_B;
import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.WITH_A;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Keys that a shard stores for slots that it does not serve, and the key counts per slot.
final class HiddenKeysTest {
    private final ShardUnderTest shard = ShardUnderTest.serving();
    private final ClientUnderTest client = shard.node.client();

    @Test
    void keys_of_unserved_slots_are_not_listed_or_counted() {
        for (int i = 0; i < 2000; i++) {
            shard.node.fromUpstream("SET", "{a}" + i, "1");
        }
        assertThat(shard.ask("RANDOMKEY")).isEqualTo("nil");
        client.send("SET b 1");
        assertThat(shard.ask("RANDOMKEY")).isEqualTo("\"b\"");
        assertThat(shard.ask("KEYS *")).isEqualTo("[\"b\"]");
        assertThat(shard.ask("SCAN 0 COUNT 5000")).isEqualTo("[\"0\", [\"b\"]]");
        assertThat(shard.ask("DBSIZE")).isEqualTo(":1");
        assertThat(shard.ask("INFO keyspace")).contains("db0:keys=1,");
        assertThat(shard.ask("CLUSTER COUNTKEYSINSLOT 15495")).isEqualTo(":0");
        assertThat(shard.ask("CLUSTER GETKEYSINSLOT 15495 9")).isEqualTo("[]");

        shard.serve(WITH_A);
        assertThat(shard.ask("DBSIZE")).isEqualTo(":2001");
        assertThat(shard.ask("CLUSTER COUNTKEYSINSLOT 15495")).isEqualTo(":2000");
    }

    @Test
    void randomkey_skips_keys_of_unserved_slots_incrementally() {
        for (int i = 0; i < 10_000; i++) {
            shard.node.fromUpstream("SET", "{a}" + i, "1");
        }
        // Expired, but a pause keeps it stored, so the search finds nothing and takes all its slices.
        client.sendPipeline("SET b 1 PX 1", "CLIENT PAUSE 60000 WRITE");
        shard.node.advanceTime(10);
        assertThat(replyAfterSlices(shard.waiting("RANDOMKEY"))).isEqualTo("nil");
        assertThat(shard.ask("EVAL_RO", "return redis.call('randomkey')", "0")).isEqualTo("nil");

        client.sendPipeline("CLIENT UNPAUSE", "SET c 1");
        assertThat(client.send("RANDOMKEY") + replyAfterSlices(client)).isEqualTo("\"c\"");
    }

    private String replyAfterSlices(ClientUnderTest searching) {
        for (int i = 0; i < 100; i++) {
            shard.node.runIteration();
        }
        return searching.received();
    }

    @Test
    void the_key_count_of_a_slot_range_is_the_sum_over_its_slots() {
        Keyspace keyspace = shard.node.core.dataset().keyspace();
        for (int i = 0; i < 5000; i++) {
            shard.node.fromUpstream("SET", "k" + i, "1");
        }
        for (int first = 0; first < 300; first++) {
            SlotSet slots = SlotSet.of(first, 3 * first).union(SlotSet.of(16_383 - first, 16_383));
            long sum = slots.stream().map(keyspace.database(0)::keysInSlot).sum();
            assertThat(keyspace.keysIn(slots)).as(slots.toString()).isEqualTo(sum);
        }
    }

    @Test
    void keys_and_fields_of_unserved_slots_do_not_expire() {
        shard.node.fromUpstream("SET", "a", "1", "PX", "10");
        shard.node.fromUpstream("HSET", "{a}h", "f", "1");
        shard.node.fromUpstream("HPEXPIRE", "{a}h", "10", "FIELDS", "1", "f");
        shard.node.advanceTime(200);
        client.sendPipeline("SCAN 0", "RANDOMKEY");
        assertThat(shard.node.stored(0)).isEqualTo(2);

        shard.serve(WITH_A);
        shard.node.advanceTime(200);
        assertThat(shard.node.stored(0)).isZero();
    }

    @Test
    void keys_of_unserved_slots_are_not_evicted() {
        shard.node.fromUpstream("SET", "a", "1", "EX", "100");
        for (String policy : List.of("allkeys-lru", "allkeys-random", "volatile-ttl")) {
            client.sendPipeline("CONFIG SET maxmemory 0 maxmemory-policy " + policy, "SET b 1 EX 900");
            client.send("CONFIG SET maxmemory 1");
            assertThat(client.send("SET c 1")).startsWith("-OOM");
            assertThat(client.send("DBSIZE")).isEqualTo(":0");
            assertThat(shard.node.stored(0)).isEqualTo(1);
        }
    }

    @Test
    void keys_of_unserved_slots_cause_no_notifications_or_invalidations() {
        client.sendPipeline("CONFIG SET notify-keyspace-events KA", "HELLO 3");
        client.sendPipeline("CLIENT TRACKING ON BCAST", "PSUBSCRIBE *");
        shard.node.fromUpstream("SET", "a", "1");
        shard.node.fromUpstream("UNLINK", "a");
        shard.node.runIteration();
        assertThat(client.received()).isEmpty();

        shard.ask("SET b 1");
        assertThat(client.received()).contains("__keyspace@0__:b", "invalidate");
    }

    @Test
    void per_slot_key_counts_track_every_way_of_adding_and_removing_a_key() {
        Keyspace keyspace = shard.node.core.dataset().keyspace();
        client.sendPipeline("SET b 1", "SET b 2 EX 9", "RENAME b {b}1", "COPY {b}1 b DB 1", "MOVE {b}1 2");
        client.sendPipeline("LPUSH b 1", "LPOP b", "SET " + "x".repeat(300) + "{b} 1");
        assertThat(keyspace.keysIn(SLOT_OF_B)).isEqualTo(3);
        assertThat(shard.ask("CLUSTER COUNTKEYSINSLOT 3300")).isEqualTo(":1");
        client.send("FLUSHDB");
        assertThat(keyspace.keysIn(SlotSet.ALL)).isEqualTo(2);
    }

    @Test
    void loaded_keys_of_unserved_slots_are_excluded_from_dbsize() {
        Keyspace keyspace = shard.node.core.dataset().keyspace();
        Keyspace loaded = keyspace.blank();
        byte[] name = {'b'};
        client.send("SET b 1");
        keyspace.database(0).move(Objects.requireNonNull(keyspace.database(0).find(name)), loaded.database(0));
        shard.serve(WITHOUT_B);
        keyspace.adopt(loaded);

        assertThat(keyspace.keysIn(SLOT_OF_B)).isEqualTo(1);
        assertThat(shard.ask("DBSIZE")).isEqualTo(":0");
    }

    @Test
    void getkeysinslot_scans_incrementally_and_frees_its_memory() {
        for (int i = 0; i < 10_000; i++) {
            client.send("SET {b}" + i + " 1");
        }
        ClientUnderTest scanning = shard.waiting("CLUSTER GETKEYSINSLOT 3300 20000");
        shard.waiting("CLUSTER GETKEYSINSLOT 3300 20000").disconnect();
        assertThat(shard.node.scheduler.maySleepNanos()).isZero();
        for (int i = 0; i < 100; i++) {
            shard.node.runIteration();
        }
        assertThat(scanning.received().split(", ", -1)).hasSize(10_000);
        assertThat(shard.ask("EVAL", "return #redis.call('cluster','getkeysinslot',3300,9000)", "0"))
                .isEqualTo(":9000");
        assertThat(shard.node.sessions.clients().queryBufferBudget().takenBytes())
                .isZero();
    }
}
