package io.redisreplicaset.operator.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, and `-Dsim.trace=true` prints every event.
final class EngineSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final int DEFAULT_SEEDS = 6;
    private static final long SEEDS = Long.getLong("sim.seeds", DEFAULT_SEEDS);

    /// What any [#DEFAULT_SEEDS] consecutive seeds must reach. Without these events, the checks would prove little.
    private static final Map<String, Long> MIN_COUNTS = Map.ofEntries(
            Map.entry("acknowledged RPUSH", 300L),
            Map.entry("acknowledged SET", 300L),
            Map.entry("acknowledged HSET", 50L),
            Map.entry("acknowledged XADD", 50L),
            Map.entry("acknowledged ZINCRBY", 50L),
            Map.entry("linearizable read on port " + Pod.MASTER_PORT, 300L),
            Map.entry("linearizable read on port " + Pod.PORT, 300L),
            Map.entry("evicted key", 1L),
            Map.entry("FAILOVER_COMPLETED", 1L),
            Map.entry("full sync", 13L),
            Map.entry("partial sync", 6L),
            Map.entry("stop", 6L));

    @Test
    void no_acknowledged_write_is_lost_and_no_read_is_stale_and_the_members_converge(@TempDir Path directory)
            throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            EngineSim.run(seed, directory).counts().forEach((event, count) -> counts.merge(event, count, Long::sum));
        }

        if (SEEDS >= DEFAULT_SEEDS) {
            MIN_COUNTS.forEach((event, min) -> assertThat(counts.getOrDefault(event, 0L))
                    .as("%s, among %s", event, counts)
                    .isGreaterThanOrEqualTo(min));
        }
    }

    /// The trace holds the data nodes' logs, their digests and the number of events, with times to the microsecond.
    @Test
    void a_seed_gives_the_same_trace_twice(@TempDir Path first, @TempDir Path second) throws IOException {
        assertThat(EngineSim.run(FIRST, second).lines())
                .as("the trace of seed %d", FIRST)
                .containsExactlyElementsOf(EngineSim.run(FIRST, first).lines());
    }
}
