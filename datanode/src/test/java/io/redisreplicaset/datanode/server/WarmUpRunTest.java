package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.warmup.ScriptRehearsal;
import io.redisreplicaset.datanode.warmup.WarmUpRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WarmUpRunTest {
    private static final double UNLIMITED_CORES = 1000;
    private static final List<String> SECTIONS =
            List.of("stats", "commandstats", "errorstats", "keyspace", "replication", "clients");

    @ParameterizedTest
    @CsvSource({"auto, false, false", "nio, false, true", "auto, true, true"})
    void the_jit_warm_up_succeeds_without_affecting_the_real_engine(
            String transport, boolean isClusterMode, boolean needsQuorum, @TempDir Path directory) {
        WiredNode real = WiredNode.standalone(directory);
        String before = real.engine.control.info(SECTIONS);

        var traits =
                new ScratchNode.Traits(TransportKind.choose(transport), isClusterMode, needsQuorum, Optional.empty());
        Future<?> run = new WarmUpRun(() -> ScratchNode.start(traits), 300, new CpuBudget()).start(UNLIMITED_CORES);

        assertThat(run).succeedsWithin(Duration.ofMinutes(1));
        assertThat(real.engine.control.info(SECTIONS)).isEqualTo(before);
        assertThat(real.engine.control.info(List.of("memory"))).contains("number_of_cached_scripts:0");
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("warm-up-loop");
    }

    @Test
    void the_lua_warm_up_script_returns_its_expected_reply() {
        assertThat(ScriptRehearsal.run()).asString().isEqualTo("*2\r\n$6\r\nkey:1v\r\n:1\r\n");
    }

    @Test
    void the_warm_up_sleeps_to_stay_within_its_cpu_share_but_for_at_most_one_second_at_a_time() {
        assertThat(WarmUpRun.pauseNanos(100, 150, 0.25)).isEqualTo(250);
        assertThat(WarmUpRun.pauseNanos(100, 500, 0.25)).isZero();
        assertThat(WarmUpRun.pauseNanos(9_000_000_000L, 0, 0.25)).isEqualTo(1_000_000_000);
    }
}
