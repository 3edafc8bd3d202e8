package io.redisreplicaset.datanode.engine.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `maxmemory`: which commands are rejected, and which keys are evicted.
final class EvictionTest {
    private static final String OOM = "-OOM command not allowed when used memory > 'maxmemory'.";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private void limit(String policy, long moreBytes) {
        client.send("CONFIG SET maxmemory-policy " + policy);
        client.send("CONFIG SET maxmemory " + (node.core.memoryLimits().use().usedBytes() + moreBytes));
    }

    private void fitBudgetToMaxmemory() {
        node.core
                .memoryLimits()
                .use()
                .budget(MemoryBudget.ofStore(node.core.memoryLimits().use().maxBytes() / 3 * 4 + 8));
    }

    private void fill(int from, int to) {
        for (int i = from; i < to; i++) {
            client.send("SET key:" + i + " " + "x".repeat(1000));
        }
    }

    private List<Integer> present(int count) {
        List<Integer> present = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (client.send("OBJECT ENCODING key:" + i).contains("raw")) {
                present.add(i);
            }
        }
        return present;
    }

    @Test
    void noeviction_rejects_only_commands_that_may_use_more_memory() {
        fill(0, 10);
        limit("noeviction", -1);

        assertThat(client.send("SET new value")).isEqualTo(OOM);
        assertThat(client.send("APPEND key:1 more")).isEqualTo(OOM);
        assertThat(client.send("GET new")).isEqualTo("nil");
        assertThat(client.send("EXPIRE key:1 100")).isEqualTo(":1");
        assertThat(client.send("DEL key:1")).isEqualTo(":1");
        assertThat(client.send("SET new value")).isEqualTo("+OK");
        assertThat(client.send("INFO stats")).contains("evicted_keys:0");
    }

    @Test
    void over_maxmemory_queueing_fails_with_oom_but_multi_and_discard_work() {
        fill(0, 10);
        client.send("MULTI");
        client.send("SET a b");
        ClientUnderTest other = node.client();
        other.send("CONFIG SET maxmemory 1");

        assertThat(client.send("GET a")).isEqualTo(OOM);
        assertThat(client.send("EXEC")).startsWith("-EXECABORT");
        assertThat(other.send("MULTI")).isEqualTo("+OK");
        assertThat(other.send("DISCARD")).isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lru", "allkeys-lfu", "allkeys-random"})
    void eviction_keeps_used_memory_at_maxmemory(String policy) {
        limit(policy, 2_000_000); // half of it is for the backlog

        fill(0, 3_000);

        assertThat(node.core.memoryLimits().use().usedBytes())
                .isLessThan(
                        node.core.memoryLimits().use().maxBytes() + 20_000); // one value, and one block of the backlog
        assertThat(node.stored(0)).isBetween(800L, 1_100L);
        assertThat(client.send("INFO stats")).contains("evicted_keys:" + (3_000 - node.stored(0)));
    }

    @Test
    void evicts_the_least_recently_used_keys_first() {
        client.send("CONFIG SET maxmemory-samples 20");
        fill(0, 200);
        node.clock.advanceMillis(60_000);
        for (int i = 0; i < 50; i++) {
            client.send("GET key:" + i);
        }
        limit("allkeys-lru", 0);

        fill(200, 240);

        assertThat(present(50)).hasSizeGreaterThan(45);
    }

    @Test
    void evicts_the_least_frequently_used_keys_first() {
        client.send("CONFIG SET maxmemory-samples 20");
        client.send("CONFIG SET lfu-log-factor 0");
        client.send("CONFIG SET maxmemory-policy allkeys-lfu");
        fill(0, 200);
        for (int i = 0; i < 500; i++) {
            client.send("GET key:" + i % 50);
        }
        limit("allkeys-lfu", 0);

        fill(200, 240);

        assertThat(present(50)).hasSizeGreaterThan(45);
        assertThat(client.send("OBJECT FREQ key:1")).isEqualTo(":15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl"})
    void volatile_policies_keep_keys_without_a_ttl(String policy) {
        fill(0, 50);
        for (int i = 0; i < 20; i++) {
            client.send("PEXPIRE key:" + i + " " + (1_000_000 + i));
        }
        limit(policy, 0);

        fill(50, 60);
        assertThat(present(60)).contains(49, 59).hasSizeBetween(48, 52);
        fill(60, 90);

        assertThat(present(50)).hasSize(30).doesNotContain(0);
        assertThat(client.send("SET new value")).isEqualTo(OOM);
    }

    @Test
    void evicts_the_keys_with_the_shortest_ttl_first() {
        client.send("CONFIG SET maxmemory-samples 20");
        fill(0, 50);
        for (int i = 0; i < 50; i++) {
            client.send("PEXPIRE key:" + i + " " + (1_000_000 + i * 1000));
        }
        limit("volatile-ttl", 0);

        fill(50, 70);

        assertThat(present(50)).hasSizeLessThan(35).contains(40, 45, 49).doesNotContain(0, 1, 2);
    }

    @Test
    void an_eviction_is_propagated_aborts_watches_and_sends_a_keyspace_event() {
        client.send("CONFIG SET notify-keyspace-events Ee");
        ClientUnderTest listener = node.client();
        listener.send("SUBSCRIBE __keyevent@0__:evicted");
        client.send("SET only " + "x".repeat(1000));
        ClientUnderTest watcher = node.client();
        watcher.send("WATCH only");
        node.takePropagated();
        limit("allkeys-random", -1);

        client.send("PING");

        assertThat(node.takePropagated()).contains("DEL only");
        assertThat(listener.received()).contains("evicted", "only");
        watcher.send("MULTI");
        assertThat(watcher.send("EXEC")).isEqualTo("nil[]");
    }

    @Test
    void lazy_evictions_are_propagated_as_unlink() {
        client.send("CONFIG SET lazyfree-lazy-eviction yes");
        fill(0, 1);
        node.takePropagated();
        limit("allkeys-random", -1);

        client.send("PING");

        assertThat(node.takePropagated()).containsExactly("UNLINK key:0");
    }

    @Test
    void a_replica_ignores_maxmemory_by_default() {
        fill(0, 10);
        limit("allkeys-random", -1);
        node.dependencies.isReplica = true;

        client.send("GET key:1");

        assertThat(node.stored(0)).isEqualTo(10);
        node.fromUpstream("SET", "more", "data");
        assertThat(node.stored(0)).isEqualTo(11);
    }

    @Test
    void rejects_writes_until_fragmented_memory_is_compacted() {
        for (int i = 0; i < 20_000; i++) {
            client.send("SET small:" + i + " " + "x".repeat(100));
        }
        limit("noeviction", 0);
        fitBudgetToMaxmemory();
        for (int i = 0; i < 20_000; i++) {
            if (i % 10 != 0) {
                client.send("DEL small:" + i);
            }
        }
        int stored = 0;
        while (client.send("SET large:" + stored + " " + "x".repeat(1000)).equals("+OK")) {
            stored++;
        }
        assertThat(node.core.memoryLimits().use().usedBytes())
                .isLessThan(node.core.memoryLimits().use().maxBytes() / 10 * 9);

        node.advanceTime(1000);
        node.advanceTime(1000);

        assertThat(client.send("SET large " + "x".repeat(1000))).isEqualTo("+OK");
    }

    @Test
    void a_snapshot_is_aborted_before_its_copy_on_write_memory_makes_writes_fail_with_oom() {
        limit("allkeys-lru", 8 << 20);
        fitBudgetToMaxmemory();
        Memory memory = node.core.dataset().keyspace().memory();
        fill(0, 4_000);
        // A copy-on-write budget granted while the data set is small. The data set then grows.
        memory.beginSnapshot(8 << 20);

        for (int i = 0; i < 12_000; i++) {
            assertThat(client.send("SET key:" + i + " " + "y".repeat(1000))).isEqualTo("+OK");
        }

        assertThat(memory.ranOutOfBudget()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {33_000, 70_000})
    void writes_succeed_under_allkeys_lru_even_if_their_value_size_fragments_memory(int length) {
        limit("allkeys-lru", 4 << 20);
        fitBudgetToMaxmemory();

        for (int i = 0; i < 200; i++) {
            assertThat(client.send("SET key:" + i + " " + "x".repeat(length))).isEqualTo("+OK");
        }

        assertThat(node.stored(0)).isGreaterThan((2 << 20) / length);
    }

    @Test
    void eviction_tenacity_zero_still_evicts_keys() {
        fill(0, 100);
        client.send("CONFIG SET maxmemory-eviction-tenacity 0");
        limit("allkeys-random", -5_000);

        client.send("SET a 1");

        assertThat(node.stored(0)).isLessThan(100);
    }

    @Test
    void an_idle_node_evicts_down_to_maxmemory_and_then_lets_the_event_loop_sleep() {
        fill(0, 500);
        client.send("CONFIG SET maxmemory-eviction-tenacity 0");
        limit("allkeys-random", -300_000);
        node.advanceTime(100);

        for (int iteration = 0; iteration < 100 && node.scheduler.maySleepNanos() == 0; iteration++) {
            node.runIteration();
        }

        assertThat(node.core.memoryLimits().use().isOverLimit()).isFalse();
        assertThat(node.scheduler.maySleepNanos()).isPositive();
    }

    @Test
    void background_eviction_slows_down_while_a_replica_lags() {
        client.send("CONFIG SET repl-backlog-size 16kb maxmemory-eviction-tenacity 0");
        fill(0, 3000);
        limit("allkeys-random", -2_000_000);
        node.advanceTime(100);
        assertThat(node.scheduler.maySleepNanos()).isPositive();

        node.takePropagated();
        node.advanceTime(100);

        assertThat(node.scheduler.maySleepNanos()).isZero();
    }

    @Test
    void memory_doctor_reports_that_maxmemory_is_reached() {
        client.send("SETRANGE large 6000000 x");
        assertThat(client.send("MEMORY DOCTOR")).doesNotContain("maxmemory");

        limit("noeviction", -1);

        assertThat(client.send("MEMORY DOCTOR")).contains("maxmemory", "noeviction");
    }

    @Test
    void flushed_data_is_freed_before_any_key_is_evicted() {
        fill(0, 200);
        client.send("FLUSHALL");
        limit("allkeys-random", -1);

        client.send("SET a 1");

        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(client.send("INFO stats")).contains("evicted_keys:0");
    }

    @Test
    void an_allocation_failure_has_a_different_oom_error_than_maxmemory() {
        try (Memory memory = Memory.reserve(64 << 20)) {
            ClientUnderTest writer = EngineUnderTest.on(memory).client();

            assertThat(writer.send("SETRANGE large 100000000 x"))
                    .isEqualTo("-OOM memory allocation for the command failed. Delete keys, or raise the"
                            + " memory limit (spec.resources.limits.memory in Kubernetes)");
            assertThat(writer.send("SET small x")).isEqualTo("+OK");
        }
    }

    @Test
    void a_replica_evicts_if_configured_and_does_not_propagate_it() {
        node.dependencies.isReplica = true;
        client.send("CONFIG SET replica-ignore-maxmemory no");
        limit("allkeys-random", 100_000);

        for (int i = 0; i < 500; i++) {
            node.fromUpstream("SET", "key:" + i, "x".repeat(1000));
        }

        assertThat(node.stored(0)).isBetween(50L, 110L);
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void a_managed_replica_cannot_be_configured_to_evict() {
        assertThat(new EngineUnderTest("replicaset-id some").client().send("CONFIG SET replica-ignore-maxmemory no"))
                .contains("must be yes in a set");
        assertThatThrownBy(() -> new EngineUnderTest("replicaset-id some", "replica-ignore-maxmemory no"))
                .hasMessageContaining("must be yes in a set");
    }

    @ParameterizedTest
    @ValueSource(strings = {"noeviction", "volatile-lru"})
    void a_transaction_with_a_script_is_not_interrupted_by_eviction_when_it_exceeds_maxmemory(String policy) {
        limit(policy, 100_000);
        client.send("MULTI");
        client.send("SET k v PXAT 1800000000000");
        client.send("SETRANGE big 1000000 x");
        client.send("EVAL", "return 1", "0");
        client.send("GET k");

        client.send("EXEC");
        node.runIteration();

        assertThat(client.received()).contains("v");
        assertThat(node.takePropagated())
                .startsWith("SELECT 0", "MULTI", "SET k v PXAT 1800000000000", "SETRANGE big 1000000 x", "EXEC");
        assertThat(client.client().lastWriteOffset()).isPositive();
    }

    @Test
    void a_snapshot_is_not_aborted_if_the_data_alone_exceeds_maxmemory() {
        fill(0, 4_000);
        limit("noeviction", -3_000_000);
        fitBudgetToMaxmemory();
        node.core.dataset().keyspace().memory().beginSnapshot(8 << 20);

        assertThat(client.send("SET new value")).isEqualTo(OOM);

        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isTrue();
    }

    @Test
    void the_memory_ceiling_rejects_client_writes_but_not_replicated_writes() {
        node.core.memoryLimits().use().budget(new MemoryBudget(1 << 30, true, 1 << 30, 1 << 30, 0, 1 << 20, 1 << 20));

        node.fromUpstream("SET", "theirs", "1");

        assertThat(client.send("GET theirs")).contains("1");
        assertThat(client.send("SET mine 1")).startsWith("-OOM");
    }

    @Test
    void a_snapshot_is_aborted_before_writes_hit_the_memory_ceiling() {
        Memory memory = node.core.dataset().keyspace().memory();
        fill(0, 2_000);
        memory.beginSnapshot(8 << 20);
        long usable = memory.takenBytes() + 1_000_000;
        node.core.memoryLimits().use().budget(new MemoryBudget(usable, true, usable, usable, usable, 8 << 20, 8 << 20));

        for (int i = 0; i < 2_000; i++) {
            assertThat(client.send("SET key:" + i + " " + "y".repeat(1000))).isEqualTo("+OK");
        }

        assertThat(memory.ranOutOfBudget()).isTrue();
    }

    @Test
    void a_pipeline_evicts_only_a_bounded_number_of_keys_when_far_above_maxmemory() {
        fill(0, 6000);
        node.clock.nanosPerRead(25_000); // about 320 keys per time budget
        limit("allkeys-random", -5_500_000);
        long before = node.stored(0);

        client.sendPipeline("PING ".repeat(20).split(" "));

        assertThat(before - node.stored(0)).isBetween(20L, 1500L);
        assertThat(node.core.memoryLimits().use().isOverLimit()).isTrue();
    }
}
