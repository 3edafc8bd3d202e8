package io.redisreplicaset.datanode.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.script.lua.SourceSize;
import org.junit.jupiter.api.Test;

/// Only the memory budget limits loaded scripts and function libraries.
final class ScriptMemoryTest {
    private static final int TOKENS = 90_000;
    private static final String TABLE = "{" + "100,".repeat(TOKENS) + "}";

    /// The estimated compiled size of this many sources exceeds 1/8 of the nominal heap.
    private static final long MANY = HeapSize.NOMINAL_BYTES / 8 / new SourceSize(0, TOKENS).compiledBytes() + 2;

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private String loadLibrary(int number, String suffix) {
        String source = "#!lua name=l%1$d\nredis.register_function('f%1$d', function() end)".formatted(number);
        return client.send("FUNCTION", "LOAD", source + suffix);
    }

    @Test
    void a_loaded_script_is_never_evicted() {
        String digest = client.send("SCRIPT", "LOAD", "return -1 or " + TABLE).replace("\"", "");
        for (int i = 0; i < MANY; i++) {
            client.send("SCRIPT", "LOAD", "return " + i + " or " + TABLE);
        }

        assertThat(client.send("SCRIPT EXISTS " + digest)).isEqualTo("[:1]");
        client.send("EVALSHA " + digest + " 0");
        node.runIteration();
        assertThat(client.received()).isEqualTo(":-1");
    }

    @Test
    void function_libraries_have_no_fixed_share() {
        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(HeapSize.NOMINAL_BYTES));
        for (int i = 0; i < MANY; i++) {
            assertThat(loadLibrary(i, " local t = " + TABLE)).doesNotStartWith("-");
        }
    }

    @Test
    void scripts_and_libraries_without_memory_are_refused_and_counted() {
        client.send("SCRIPT", "LOAD", "return 0 or " + TABLE);
        loadLibrary(0, " local t = " + TABLE);
        node.leaveFree(5 << 20);

        assertThat(client.send("SCRIPT", "LOAD", "return 1")).startsWith("-OOM");
        assertThat(loadLibrary(1, "")).startsWith("-OOM");
        assertThat(client.send("INFO stats")).contains("oom_refused_requests:2");
    }
}
