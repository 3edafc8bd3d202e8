package io.redisreplicaset.operator.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.sim.engine.Scenario.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, and `-Dsim.trace=true` prints every event.
final class EngineSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final int DEFAULT_SEEDS = 8;
    private static final long SEEDS = Long.getLong("sim.seeds", DEFAULT_SEEDS);

    /// Any change of the data node gives each seed another run, so a rare event may need more seeds, up to this many.
    private static final int MAX_ADDED_SEEDS = 12;

    /// The number of seeds among which the added ones are chosen.
    private static final int MAX_CANDIDATE_SEEDS = 1_000;

    /// Coprime with the number of scenarios, so that the repeated seeds cover them all.
    private static final int SEEDS_PER_REPETITION = 101;

    /// What any [#DEFAULT_SEEDS] consecutive seeds must reach. Without these events, the checks would prove little.
    private static final Map<String, Long> MIN_COUNTS = Map.ofEntries(
            Map.entry("acknowledged RPUSH", 300L),
            Map.entry("acknowledged SET", 300L),
            Map.entry("acknowledged JSON.ARRAPPEND", 50L),
            Map.entry("acknowledged JSON.NUMINCRBY", 50L),
            Map.entry("acknowledged BF.INSERT", 50L),
            Map.entry("acknowledged HSET", 50L),
            Map.entry("acknowledged XADD", 50L),
            Map.entry("acknowledged ZINCRBY", 50L),
            Map.entry("linearizable read on port " + Pod.MASTER_PORT, 300L),
            Map.entry("linearizable read on port " + Pod.PORT, 300L),
            Map.entry("evicted key", 1L),
            Map.entry("FAILOVER_COMPLETED", 1L),
            // One more than the initial syncs of the replicas.
            Map.entry("full sync", DEFAULT_SEEDS * (Scenario.MEMBERS - 1) + 1L),
            Map.entry("partial sync", 6L),
            Map.entry("stop", 6L));

    /// The events that must occur once, if necessary in an added seed, and the scenarios that are likely to reach them.
    private static final Map<String, Predicate<Scenario>> RARE_EVENTS = Map.ofEntries(
            Map.entry("memory shortage", EngineSimTest::isTight),
            Map.entry("full sync stored on disk first", scenario -> isTight(scenario) && scenario.appendOnly()),
            Map.entry("old data dropped before a full sync", scenario -> isTight(scenario) && !scenario.appendOnly()),
            Map.entry("restart to reload", EngineSimTest::isTightAndAsync),
            Map.entry(Rounds.VOLUME_LOSS_DURING_LOAD, EngineSimTest::isTightAndAsync),
            Map.entry(
                    LonelyWrite.KEPT,
                    scenario -> scenario.limits() == Limits.AMPLE && scenario.durability() == Durability.ASYNC),
            Map.entry("replica behind on the disk backlog", scenario -> scenario.diskBacklogBytes() > 0),
            Map.entry("throttled writes", scenario -> scenario.limits() == Limits.SMALL_BUFFERS),
            Map.entry("write during a lasting fault", _ -> true));

    private final Map<String, Long> counts = new TreeMap<>();

    @Test
    void the_seeds_pass_the_checks_and_the_first_with_each_kind_of_limits_repeats_its_trace(
            @TempDir Path first, @TempDir Path second) throws IOException {
        Set<Limits> seenLimits = EnumSet.noneOf(Limits.class);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Trace trace = runAndCount(seed, first);
            if (seenLimits.add(scenarioOf(seed).limits()) || (seed - FIRST) % SEEDS_PER_REPETITION == 0) {
                // A trace holds the data nodes' logs, their digests and the number of events, to the microsecond.
                assertThat(EngineSim.run(seed, second).lines())
                        .as("the second trace of seed %d", seed)
                        .containsExactlyElementsOf(trace.lines());
            }
        }

        if (SEEDS >= DEFAULT_SEEDS) {
            MIN_COUNTS.forEach((event, min) -> assertThat(counts.getOrDefault(event, 0L))
                    .as("%s, among %s", event, counts)
                    .isGreaterThanOrEqualTo(min));
            addSeedsForRareEvents(first);
            assertThat(unreached())
                    .as("the rare events missing from %s", counts)
                    .isEmpty();
        }
    }

    private void addSeedsForRareEvents(Path directory) throws IOException {
        int added = 0;
        for (long seed = FIRST + SEEDS; seed < FIRST + SEEDS + MAX_CANDIDATE_SEEDS && added < MAX_ADDED_SEEDS; seed++) {
            if (suitsUnreachedEvent(scenarioOf(seed))) {
                runAndCount(seed, directory);
                added++;
            }
        }
    }

    private Trace runAndCount(long seed, Path directory) throws IOException {
        Trace trace = EngineSim.run(seed, directory);
        trace.counts().forEach((event, count) -> counts.merge(event, count, Long::sum));
        return trace;
    }

    private boolean suitsUnreachedEvent(Scenario scenario) {
        return RARE_EVENTS.entrySet().stream()
                .anyMatch(rare -> isUnreached(rare.getKey()) && rare.getValue().test(scenario));
    }

    private List<String> unreached() {
        return RARE_EVENTS.keySet().stream().filter(this::isUnreached).sorted().toList();
    }

    private boolean isUnreached(String event) {
        return counts.getOrDefault(event, 0L) == 0;
    }

    private static Scenario scenarioOf(long seed) {
        return Scenario.of(seed, new Timeline(seed));
    }

    private static boolean isTight(Scenario scenario) {
        return scenario.limits() == Limits.TIGHT_MEMORY;
    }

    private static boolean isTightAndAsync(Scenario scenario) {
        return isTight(scenario) && scenario.durability() == Durability.ASYNC;
    }
}
