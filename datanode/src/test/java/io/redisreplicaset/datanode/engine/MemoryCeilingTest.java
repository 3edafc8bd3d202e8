package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the memory ceiling for running commands. `maxmemory` is checked only between requests, so a short request that
/// allocates a lot could otherwise get the pod OOM-killed.
final class MemoryCeilingTest {
    private static final long MB = 1 << 20;

    /// `maxmemory` is 12 MB, a running command may reach 18, and the process 32.
    private static final MemoryBudget POD =
            new MemoryBudget(120 * MB, true, 32 * MB, 28 * MB, 18 * MB, 12 * MB, 12 * MB);

    private static final String REFUSAL = "OOM memory allocation for the command failed";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void smallPod() {
        node.core.memoryLimits().use().budget(POD);
        client.send("SETRANGE v1 1000000 x");
    }

    private void assertWithinThePodAndReplicated() {
        assertThat(node.core.dataset().keyspace().memory().takenBytes()).isLessThan(20 * MB);
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETRANGE KEY 1000000 x", "COPY v1 KEY", "BITOP NOT KEY v1"})
    void commands_in_a_transaction_are_rejected_at_the_pod_memory_limit(String command) {
        client.send("MULTI");
        for (int i = 0; i < 30; i++) {
            client.send(command.replace("KEY", "key" + i));
        }

        assertThat(client.send("EXEC")).contains("ran only in part");
        assertLoadableAndReplicated();
    }

    @Test
    void commands_in_a_script_are_rejected_at_the_pod_memory_limit() {
        client.send("EVAL", "for i = 1, 30 do redis.call('COPY', 'v1', i) end", "0");
        node.runIteration();

        assertThat(client.received()).contains("ran only in part");
        assertLoadableAndReplicated();
    }

    @Test
    void a_script_that_has_written_runs_past_the_limit_of_a_command_and_small_scripts_still_run_then() {
        client.send("EVAL", "for i = 1, 25 do redis.call('COPY', 'v1', i) end return 1", "0");
        node.runIteration();
        assertThat(client.received()).isEqualTo(":1");

        client.send("EVAL", "redis.call('DEL', 1) return redis.call('INCR', 'done')", "0");
        node.runIteration();

        assertThat(client.received()).isEqualTo(":1");
        assertThat(node.stored(0)).isEqualTo(26);
        assertLoadableAndReplicated();
    }

    private void assertLoadableAndReplicated() {
        assertThat(node.core.dataset().keyspace().memory().takenBytes()).isLessThan(POD.loadBytes());
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void sort_store_over_the_memory_limit_fails_and_frees_its_result() {
        client.send("RPUSH l" + " 1".repeat(25));

        assertThat(client.send("SORT l GET v* STORE sorted")).contains(REFUSAL);
        assertThat(node.core.dataset().keyspace().memory().usedBytes()).isLessThan(2 * MB);
    }

    @Test
    void a_script_can_reuse_the_memory_of_data_that_it_deleted_with_flushdb() {
        String script = "for i = 1, 25 do redis.call('SETRANGE', 'a', 1000000, 'x') redis.call('FLUSHDB') end return 1";

        client.send("EVAL", script, "0");
        node.runIteration();

        assertThat(client.received()).isEqualTo(":1");
        assertWithinThePodAndReplicated();
    }

    @Test
    void a_replica_applies_replicated_writes_beyond_the_memory_limit_for_clients() {
        node.dependencies.isReplica = true;

        for (int i = 0; i < 25; i++) {
            node.fromUpstream("COPY", "v1", "key" + i);
        }

        assertThat(node.stored(0)).isEqualTo(26);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZRANGESTORE copy places 0 -1",
                "GEOSEARCHSTORE copy places FROMLONLAT 1 1 BYRADIUS 1 km",
                "ZUNIONSTORE copy 1 places"
            })
    void a_store_command_over_the_memory_limit_fails_and_frees_its_result(String command) {
        client.send("CONFIG SET repl-backlog-size 16384");
        for (int i = 0; i < 75; i++) {
            client.send("GEOADD", "places", "1", "1", i + "x".repeat(130_000));
        }
        long usedBytes = node.core.dataset().keyspace().memory().usedBytes();

        assertThat(client.send(command)).startsWith("-OOM").doesNotContain("maxmemory");
        assertThat(node.core.dataset().keyspace().memory().usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void a_string_uses_the_same_memory_after_append_however_it_was_built_before() {
        client.sendPipeline("SET master " + "x".repeat(500), "APPEND master x", "APPEND master " + "x".repeat(299));
        client.send("SET loaded " + "x".repeat(800));

        client.sendPipeline("APPEND master " + "x".repeat(190), "APPEND loaded " + "x".repeat(190));

        assertThat(client.send("MEMORY USAGE loaded")).isEqualTo(client.send("MEMORY USAGE master"));
    }

    @Test
    void replicated_writes_never_exceed_the_hard_memory_limit() {
        node.dependencies.isReplica = true;
        for (int i = 0; i < 50; i++) {
            node.fromUpstream("COPY", "v1", "key" + i);
        }

        assertThat(node.core.dataset().keyspace().memory().takenBytes()).isLessThanOrEqualTo(32 * MB);
    }

    @Test
    void copy_of_a_list_over_the_memory_limit_fails_even_if_its_first_elements_are_small() {
        client.send("CONFIG SET repl-backlog-size 16384");
        client.send("RPUSH list" + " 1".repeat(5000));
        for (int i = 0; i < 75; i++) {
            client.send("RPUSH", "list", "x".repeat(130_000));
        }

        assertThat(client.send("COPY list copy")).contains(REFUSAL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SETRANGE v1 25000000 x",
                "SETBIT v1 200000000 1",
                "SETRANGE empty 25000000 x",
                "SETBIT empty 200000000 1"
            })
    void an_existing_string_cannot_grow_past_the_memory_limit(String command) {
        client.send("SET", "empty", "");

        assertThat(client.send(command)).contains(REFUSAL);
        assertWithinThePodAndReplicated();
    }
}
