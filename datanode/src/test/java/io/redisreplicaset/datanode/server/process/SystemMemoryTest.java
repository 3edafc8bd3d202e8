package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import org.junit.jupiter.api.Test;

/// Tests the memory budget, including changes to the memory limit of a running pod.
final class SystemMemoryTest {
    private static final long MB = 1L << 20;
    private static final long TEN_SECONDS = 10_000_000_000L;

    private MemoryBudget pod = limitedTo(256 * MB);

    private static MemoryBudget limitedTo(long systemBytes) {
        return MemoryBudget.ofContainer(systemBytes);
    }

    /// Changes the limit, and lets ten seconds pass.
    private void resize(EngineUnderTest node, long systemBytes) {
        SystemMemory memory = new SystemMemory(node.core.memoryLimits().use(), 0, () -> pod);
        pod = limitedTo(systemBytes);
        memory.tick(TEN_SECONDS - 1);
        assertThat(node.core.memoryLimits().use().budget().limitBytes()).isEqualTo(256 * MB);
        memory.tick(TEN_SECONDS);
    }

    @Test
    void default_maxmemory_follows_a_pod_resize() {
        EngineUnderTest node = new EngineUnderTest();

        resize(node, 308 * MB);

        assertThat(node.core.memoryLimits().use().maxBytes()).isEqualTo(160 * MB);
        assertThat(node.client().send("INFO memory"))
                .contains(
                        "maxmemory:" + 160 * MB,
                        "total_system_memory:" + 308 * MB,
                        "mem_limit_data:" + (160 * MB + 308 * MB / 16));
    }

    @Test
    void an_explicit_maxmemory_is_kept_after_a_pod_resize() {
        EngineUnderTest node = new EngineUnderTest("maxmemory 50mb");

        resize(node, 308 * MB);

        assertThat(node.core.memoryLimits().use().maxBytes()).isEqualTo(50 * MB);
    }

    @Test
    void an_oversized_maxmemory_is_capped_but_config_get_shows_the_configured_value() {
        EngineUnderTest node = new EngineUnderTest("maxmemory 180mb");

        resize(node, 256 * MB);

        assertThat(node.core.memoryLimits().use().maxBytes()).isEqualTo(118_203_110);
        assertThat(node.client().send("CONFIG GET maxmemory")).contains("" + 180 * MB);
        assertThat(node.client().send("CONFIG SET maxmemory 100gb")).isEqualTo("+OK");
        assertThat(node.core.memoryLimits().use().maxBytes()).isEqualTo(118_203_110);
    }

    @Test
    void a_memory_limit_below_200_mib_is_rejected() throws ConfigException {
        SystemMemory.requireEnough(200 << 20);

        assertThatThrownBy(() -> SystemMemory.requireEnough(128 << 20))
                .hasMessage("memory limit: expected at least 200 MiB, got 128 MiB");
    }

    @Test
    void an_oversized_backlog_is_rejected_with_advice_to_raise_the_memory_limit() {
        EngineUnderTest node = new EngineUnderTest("repl-backlog-size 1000gb");

        assertThatThrownBy(() -> SystemMemory.fit(
                        node.core.env().settings(), node.core.env().log()))
                .hasMessageStartingWith("repl-backlog-size: expected at most ")
                .hasMessageContaining("raise the memory limit (spec.resources.limits.memory");
    }

    @Test
    void a_managed_node_rejects_a_backlog_larger_than_maxmemory() {
        EngineUnderTest node = new EngineUnderTest("replicaset-id orders", "maxmemory 2mb", "repl-backlog-size 4mb");

        assertThatThrownBy(() -> SystemMemory.fit(
                        node.core.env().settings(), node.core.env().log()))
                .hasMessage(
                        "repl-backlog-size: expected less than maxmemory, towards which it counts (2097152 bytes), got 4194304");
    }
}
