package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

/// Tests MEMORY STATS and related commands.
final class MemoryCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    @Test
    void used_memory_is_the_sum_of_overhead_and_dataset() {
        client.send("DEBUG POPULATE 1000");
        client.send("SET a 1 EX 100");

        MemoryUsage facts = node.control.memory();

        assertThat(facts.overhead() + facts.dataset()).isEqualTo(facts.used());
        assertThat(facts.tables()).isBetween(10_000L, 20_000L);
        assertThat(facts.peak()).isGreaterThanOrEqualTo(facts.used());
        assertThat(facts.active()).isGreaterThanOrEqualTo(facts.allocated());
        assertThat(facts.peakPercent()).isBetween(0.0, 100.0);
        assertThat(facts.datasetPercent()).isBetween(0.0, 100.0);
    }

    @Test
    void memory_stats_lists_only_databases_with_keys() {
        client.send("HELLO 3");
        client.send("SET a 1");

        assertThat(client.send("MEMORY STATS"))
                .startsWith("{\"peak.allocated\": :")
                .contains(
                        "\"db.0\": {\"overhead.hashtable.main\": :10, \"overhead.hashtable.expires\": :0,",
                        "\"keys.count\": :1",
                        "\"overhead.db.hashtable.lut\": :10",
                        "\"fragmentation.bytes\": :")
                .doesNotContain("db.1");
    }

    @Test
    void append_preallocates_spare_capacity_but_creating_a_string_does_not() {
        client.send("SETRANGE a 100000 x");
        assertThat(node.control.memory().dataset()).isBetween(100_000L, 110_000L);

        client.send("APPEND a " + "x".repeat(950_000));
        assertThat(node.control.memory().dataset()).isBetween(1_100_000L, 1_120_000L);
    }

    @Test
    void destroying_a_small_consumer_group_does_not_use_lazy_free() {
        client.send("XADD s 1-1 a b");
        client.send("XGROUP CREATE s group $");
        client.send("XGROUP DESTROY s group");
        node.runIteration();

        assertThat(client.send("INFO memory")).contains("lazyfreed_objects:0");
    }

    @Test
    void memory_doctor_reports_a_nearly_empty_node_and_a_peak_far_above_current_usage() {
        assertThat(client.send("MEMORY DOCTOR")).contains("too little data");

        client.send("DEBUG POPULATE 200 big 100000");
        assertThat(client.send("MEMORY DOCTOR")).doesNotContain("At its peak");

        for (int i = 0; i < 140; i++) {
            client.send("DEL big:" + i);
        }
        assertThat(client.send("MEMORY DOCTOR")).contains("At its peak the node used");
        assertThat(client.send("MEMORY PURGE")).isEqualTo("+OK");
    }

    @Test
    void keys_of_a_flushed_database_are_freed_lazily() {
        client.send("DEBUG POPULATE 5000");
        client.send("FLUSHALL ASYNC");
        assertThat(client.send("INFO memory")).contains("lazyfree_pending_objects:5000", "lazyfreed_objects:0");

        while (node.core.dataset().keyspace().hasPendingLazyFree()) {
            node.runIteration();
        }

        assertThat(client.send("INFO memory")).contains("lazyfree_pending_objects:0", "lazyfreed_objects:5000");
        client.send("CONFIG RESETSTAT");
        assertThat(client.send("INFO memory")).contains("lazyfreed_objects:0");
    }

    @Test
    void memory_stats_lists_a_database_whose_keys_were_deleted_until_flushall() {
        client.sendPipeline("SET a 1", "DEL a");
        assertThat(client.send("MEMORY STATS")).contains("db.0");

        client.send("FLUSHALL");
        assertThat(client.send("MEMORY STATS")).doesNotContain("db.0");
    }
}
