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
final class SetsSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    /// One seed for each durability mode.
    private static final int DEFAULT_SEEDS = 3;

    private static final long SEEDS = Long.getLong("sim.seeds", DEFAULT_SEEDS);
    private static final int MANY_SEEDS = 30;
    /// What any [#DEFAULT_SEEDS] consecutive seeds must reach. Without these events, the checks would prove little.
    private static final List<String> COMMON_EVENTS = List.of(
            "acknowledged RPUSH",
            "acknowledged JSON.ARRAPPEND",
            "acknowledged BF.INSERT",
            "source CutOver",
            "failback",
            "clock jump",
            "restore",
            "all data lost");
    /// What any [#MANY_SEEDS] must reach.
    private static final List<String> RARE_EVENTS = List.of(
            "competing cut-overs",
            "cancelled cut-over",
            "write after a degraded cut-over",
            "partition between sets",
            "rolling update",
            "store outage",
            "killed archiver",
            "damaged archive",
            "FAILOVER_COMPLETED");

    @Test
    void sets_that_follow_each_other_keep_one_primary_and_every_acknowledged_write(@TempDir Path directory)
            throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            SetsSim.run(seed, directory).counts().forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        counts.values().removeIf(count -> count == 0);

        if (SEEDS >= DEFAULT_SEEDS) {
            assertThat(counts.keySet()).containsAll(COMMON_EVENTS);
        }
        if (SEEDS >= MANY_SEEDS) {
            assertThat(counts.keySet()).containsAll(RARE_EVENTS);
        }
    }
}
