package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Archives shards that are busy or idle in turn, through kills, failovers, empty restarts and outages.
final class ShardedArchiveSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.archiveSeeds", 4);
    private static final int SHARDS = 3;
    private static final int PHASES = 20;

    /// A cut stands for three intervals and 5 s.
    private static final long MAX_MISSING_MILLIS = 35_000;

    @Test
    void shown_times_restore_their_data_and_no_time_restores_older_data(@TempDir Path spool) throws Exception {
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                new Run(new SplittableRandom(seed), new ModelCluster(SHARDS, spool)).run();
            } catch (AssertionError | RuntimeException broken) {
                failures.add("-Dsim.first=" + seed + " -Dsim.archiveSeeds=1: " + broken);
            }
        }
        assertThat(failures).isEmpty();
    }

    private record Run(SplittableRandom random, ModelCluster cluster) {
        void run() throws IOException, InterruptedException {
            cluster.start();
            cluster.run(Duration.ofMinutes(1));
            for (int phase = 0; phase < PHASES; phase++) {
                List<Window> shown = cluster.windows();
                injectFault();
                cluster.run(Duration.ofMinutes(1), someShards());
                cluster.run(upTo(Duration.ofMinutes(random.nextInt(3) == 0 ? 40 : 2)));
                check(shown);
            }
        }

        private void injectFault() throws IOException, InterruptedException {
            switch (random.nextInt(6)) {
                case 0 -> {
                    cluster.kill();
                    changeShards();
                    cluster.start();
                }
                case 1 -> {
                    cluster.stop();
                    changeShards();
                    cluster.start();
                }
                case 2 -> {
                    cluster.store.isDown = true;
                    changeShards();
                    cluster.store.isDown = false;
                }
                case 3 -> {
                    cluster.store.lostReplies = 0.3;
                    changeShards();
                    cluster.store.lostReplies = 0;
                }
                case 4 -> {
                    cluster.cutOff(true);
                    changeShards();
                    cluster.cutOff(false);
                }
                default -> changeShards();
            }
        }

        private void changeShards() throws IOException, InterruptedException {
            cluster.run(upTo(Duration.ofMinutes(1)), someShards());
            SimulatedSet shard = cluster.shard(random.nextInt(SHARDS));
            switch (random.nextInt(6)) {
                case 0 -> shard.failOver(cluster.nowMillis() + 1, false);
                case 1 -> shard.restartEmpty(cluster.nowMillis() + 1);
                default -> {}
            }
            cluster.run(upTo(Duration.ofMinutes(1)));
        }

        private int[] someShards() {
            return IntStream.range(0, SHARDS)
                    .filter(_ -> random.nextInt(6) == 0)
                    .toArray();
        }

        private Duration upTo(Duration limit) {
            return Duration.ofMillis(random.nextLong(limit.toMillis()));
        }

        private void check(List<Window> shownBefore) throws IOException, InterruptedException {
            // A base may wait for its backoff.
            for (int minute = 0; minute < 5 && !cluster.status().holds(ConditionType.ARCHIVING); minute++) {
                cluster.run(Duration.ofMinutes(1));
            }
            assertThat(cluster.status().holds(ConditionType.ARCHIVING))
                    .as("%s", cluster.status().conditions())
                    .isTrue();
            Windows shown = new Windows(cluster.windows());
            assertThat(new Windows(shownBefore)
                            .since(shown.list().getFirst().fromMillis())
                            .firstMissingIn(shown))
                    .as("a time has left the windows")
                    .isEmpty();
            assertThat(shown.firstMissingIn(new Windows(cluster.listedWindows())))
                    .as("the store alone lacks a time")
                    .isEmpty();
            long endMillis = shown.endMillis().orElseThrow();
            long anyMillis = cluster.nowMillis() - upTo(Duration.ofMinutes(20)).toMillis();
            for (long millis : List.of(endMillis, anyMillis)) {
                Optional<List<Long>> data = cluster.restore(millis);
                assertThat(data.isPresent() || !shown.contains(millis))
                        .as("%s is shown, but cannot be restored", Instant.ofEpochMilli(millis))
                        .isTrue();
                data.ifPresent(restored -> assertHad(restored, millis - MAX_MISSING_MILLIS, millis));
                if (millis == endMillis) {
                    cluster.poll();
                    long currentMillis =
                            cluster.archive().currentUntil().orElseThrow().toEpochMilli();
                    assertHad(data.orElseThrow(), currentMillis, currentMillis);
                }
            }
        }

        private void assertHad(List<Long> data, long fromMillis, long toMillis) {
            for (int shard = 0; shard < SHARDS; shard++) {
                assertThat(cluster.shard(shard).had(data.get(shard), fromMillis, toMillis))
                        .as("shard %d had other data at %s", shard, Instant.ofEpochMilli(toMillis))
                        .isTrue();
            }
        }
    }
}
