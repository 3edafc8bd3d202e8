package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.MemoryShares;
import org.junit.jupiter.api.Test;

/// A pod's limit can be changed while it runs.
final class SystemMemoryTest {
    private static final long MB = 1L << 20;
    private static final long TEN_SECONDS = 10_000_000_000L;

    private MemoryShares pod = limitedTo(256 * MB);

    private static MemoryShares limitedTo(long systemBytes) {
        return new MemoryShares(systemBytes, 48 * MB, 32 * MB);
    }

    /// Changes the limit, and lets ten seconds pass.
    private void resize(EngineUnderTest node, long systemBytes) {
        SystemMemory memory = new SystemMemory(node.core.memoryUse(), 0, () -> pod);
        pod = limitedTo(systemBytes);
        memory.tick(TEN_SECONDS - 1);
        assertThat(node.core.memoryUse().shares().systemBytes()).isEqualTo(256 * MB);
        memory.tick(TEN_SECONDS);
    }

    @Test
    void maxmemory_follows_the_limit_of_a_running_pod() {
        EngineUnderTest node = new EngineUnderTest();

        resize(node, 320 * MB);

        assertThat(node.core.memoryUse().maxBytes()).isEqualTo((320 - 48 - 32 - 96) / 4 * 3 * MB);
        assertThat(node.client().send("INFO memory"))
                .contains("maxmemory:" + 108 * MB, "total_system_memory:" + 320 * MB, "mem_limit_data:" + 144 * MB);
    }

    @Test
    void a_maxmemory_that_the_configuration_names_stays() {
        EngineUnderTest node = new EngineUnderTest("maxmemory 50mb");

        resize(node, 320 * MB);

        assertThat(node.core.memoryUse().maxBytes()).isEqualTo(50 * MB);
    }

    @Test
    void a_limit_that_the_process_alone_would_fill_is_refused() throws ConfigException {
        SystemMemory.requireEnough(200 << 20);

        assertThatThrownBy(() -> SystemMemory.requireEnough(128 << 20))
                .hasMessage("memory limit: wanted at least 200 MiB, got 128 MiB");
    }

    @Test
    void a_backlog_that_does_not_fit_names_the_limit_to_raise() {
        EngineUnderTest node = new EngineUnderTest("repl-backlog-size 1000gb");

        assertThatThrownBy(() -> SystemMemory.fit(node.core.settings(), node.core.log()))
                .hasMessageStartingWith("repl-backlog-size: wanted at most ")
                .hasMessageContaining("raise the memory limit (spec.resources.limits.memory");
    }

    @Test
    void a_member_whose_backlog_would_evict_every_key_is_refused() {
        EngineUnderTest node = new EngineUnderTest("replicaset-id orders", "maxmemory 2mb", "repl-backlog-size 4mb");

        assertThatThrownBy(() -> SystemMemory.fit(node.core.settings(), node.core.log()))
                .hasMessage(
                        "repl-backlog-size: wanted less than maxmemory, towards which it counts (2097152 bytes), got 4194304");
    }
}
