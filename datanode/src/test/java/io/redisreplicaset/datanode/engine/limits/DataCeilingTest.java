package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The ceiling of the data set bounds live keys. Keys that await lazy free make way.
final class DataCeilingTest {
    private static final int MIB = 1 << 20;
    private static final MemoryBudget BUDGET = MemoryBudget.ofStore(40 * MIB);

    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();
    private final Keyspace keyspace = node.core.dataset().keyspace();
    private final Reservations reservations = node.core.memoryLimits().reservations();

    @BeforeEach
    void fillNearlyToMaxMemory() {
        node.core.memoryLimits().use().budget(BUDGET);
        assertThat(client.send("DEBUG POPULATE 3500 old 8000")).isEqualTo("+OK");
    }

    private void flush() {
        client.send("FLUSHALL");
        assertThat(keyspace.hasPendingLazyFree()).isTrue();
    }

    @Test
    void a_large_value_takes_the_memory_of_flushed_keys() {
        assertThat(reservations.isWithinCeiling(20 * MIB)).isFalse();
        flush();
        assertThat(reservations.isWithinCeiling(20 * MIB)).isTrue();
    }

    @Test
    void a_large_element_takes_the_memory_of_flushed_keys() {
        flush();
        assertThat(client.send("RPUSH list " + "x".repeat(8 * MIB))).isEqualTo(":1");
    }

    @Test
    void a_large_transaction_takes_the_memory_of_flushed_keys() {
        assertThat(reservations.mayAddAtomically(20 * MIB)).isFalse();
        flush();
        assertThat(reservations.mayAddAtomically(20 * MIB)).isTrue();
    }

    @Test
    void a_value_that_can_never_fit_leaves_lazy_free_to_the_background() {
        flush();
        assertThat(reservations.isWithinCeiling(50 * MIB)).isFalse();
        assertThat(keyspace.hasPendingLazyFree()).isTrue();
    }

    @Test
    void debug_populate_takes_the_memory_of_flushed_keys() {
        flush();
        assertThat(client.send("DEBUG POPULATE 3500 new 8000")).isEqualTo("+OK");
        assertThat(keyspace.memory().usedBytes()).isLessThan(BUDGET.loadBytes());
    }

    @Test
    void debug_populate_reserves_the_heap_for_a_large_value() {
        assertThat(client.send("DEBUG POPULATE 1 new " + 20 * MIB)).startsWith("-OOM there is no memory for the");
    }

    @Test
    void debug_populate_stops_at_the_ceiling() {
        assertThat(client.send("DEBUG POPULATE 3500 new 8000")).startsWith("-OOM");
        assertThat(keyspace.memory().usedBytes()).isLessThan(BUDGET.loadBytes());
    }
}
