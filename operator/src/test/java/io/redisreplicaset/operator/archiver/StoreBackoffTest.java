package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.archive.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Counts the requests and snapshots that an hour with a misbehaving store costs.
final class StoreBackoffTest {
    private static final Duration HOUR = Duration.ofHours(1);

    enum Fault {
        REFUSES_BASES,
        FORGETS,
        LOSES_REPLIES
    }

    @Test
    void the_retries_of_a_failing_upload_slow_down_but_prolong_no_outage_much() {
        Backoff backoff = Worker.backoff(Problems.Part.STORE, Duration.ofSeconds(5));
        int attempts = 0;
        for (Duration outage = Duration.ZERO; outage.compareTo(HOUR) < 0; attempts++) {
            Duration delay = backoff.next();
            assertThat(delay.toMillis()).isLessThanOrEqualTo(Math.max(5_000, outage.toMillis() / 8));
            outage = outage.plus(delay);
        }

        assertThat(attempts).isLessThan(100);
    }

    @ParameterizedTest
    @EnumSource
    void a_misbehaving_store_causes_few_snapshots_and_no_flood_of_uploads(Fault fault, @TempDir Path spool)
            throws Exception {
        ModelCluster cluster = new ModelCluster(0, spool);
        cluster.start();

        set(cluster.store, fault, true);
        cluster.run(HOUR, 0);

        assertThat(cluster.shard(0).snapshots()).isLessThan(25);
        assertThat(cluster.store.writes).isLessThan((int) HOUR.dividedBy(SimulatedArchiver.INTERVAL) + 100);
        set(cluster.store, fault, false);
        cluster.run(Duration.ofMinutes(7), 0);
        assertThat(cluster.status().holds(ConditionType.ARCHIVING)).isTrue();
        assertThat(cluster.restore(cluster.windows().getLast().toMillis())).isPresent();
    }

    private static void set(FaultyStore store, Fault fault, boolean isOn) {
        switch (fault) {
            case REFUSES_BASES -> store.refusedWrites = isOn ? ".*/bases/.*" : "";
            case FORGETS -> store.forgets = isOn;
            case LOSES_REPLIES -> store.lostReplies = isOn ? 1 : 0;
        }
    }
}
