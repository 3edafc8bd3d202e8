package io.redisreplicaset.operator.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, and `-Dsim.trace=true` prints every event.
final class EngineSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final int DEFAULT_SEEDS = 8;
    private static final long SEEDS = Long.getLong("sim.seeds", DEFAULT_SEEDS);

    /// Any change of the data node gives each seed another run, so a rare event may need more seeds, up to this many.
    private static final int MAX_SEEDS_TO_REACH = 60;

    /// Coprime with the number of scenarios, so that the repeated seeds cover them all.
    private static final int SEEDS_PER_REPETITION = 101;

    /// The events that [#DEFAULT_SEEDS] or more seeds must reach. Without them, the checks would prove little.
    private static final Map<String, Long> MIN_COUNTS = Map.ofEntries(
            Map.entry("acknowledged RPUSH", 300L),
            Map.entry("acknowledged SET", 300L),
            Map.entry("acknowledged HSET", 50L),
            Map.entry("acknowledged XADD", 50L),
            Map.entry("acknowledged ZINCRBY", 50L),
            Map.entry("linearizable read on port " + Pod.MASTER_PORT, 300L),
            Map.entry("linearizable read on port " + Pod.PORT, 300L),
            Map.entry("evicted key", 1L),
            Map.entry("memory shortage", 1L),
            Map.entry("FAILOVER_COMPLETED", 1L),
            Map.entry("full sync", 13L),
            Map.entry("full sync stored on disk first", 1L),
            Map.entry("old data dropped before a full sync", 1L),
            Map.entry("restart to reload", 1L),
            Map.entry("partial sync", 6L),
            Map.entry("replica behind on the disk backlog", 1L),
            Map.entry("throttled writes", 1L),
            Map.entry("write during a lasting fault", 1L),
            Map.entry("stop", 6L));

    private final Map<String, Long> counts = new TreeMap<>();

    @Test
    void each_seed_passes_the_checks_and_repeats_its_trace(@TempDir Path first, @TempDir Path second)
            throws IOException {
        for (long done = 0;
                done < SEEDS || (done < MAX_SEEDS_TO_REACH && !unreached().isEmpty());
                done++) {
            long seed = FIRST + done;
            Trace trace = EngineSim.run(seed, first);
            trace.counts().forEach((event, count) -> counts.merge(event, count, Long::sum));
            if (done % SEEDS_PER_REPETITION == 0) {
                // A trace holds the data nodes' logs, their digests and the number of events, to the microsecond.
                assertThat(EngineSim.run(seed, second).lines())
                        .as("the second trace of seed %d", seed)
                        .containsExactlyElementsOf(trace.lines());
            }
        }

        assertThat(unreached()).as("the events that are too rare in %s", counts).isEmpty();
    }

    private List<String> unreached() {
        return MIN_COUNTS.entrySet().stream()
                .filter(min -> SEEDS >= DEFAULT_SEEDS && counts.getOrDefault(min.getKey(), 0L) < min.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
