package io.redisreplicaset.operator.coordinator;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.LastFailover;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Failover times with real data nodes, reported by a coordinator that never saw the old master alive. The bounds
/// are intervals that the test measures itself, so they hold on a machine of any speed.
final class FailoverTimesIT {
    /// Much longer than a failover takes after its detection.
    private static final Duration ABSENCE = ofSeconds(2);

    private static final int ROLE_IN_PEER_ROW = 6;

    private final MonotonicClock clock = new MonotonicClock();

    @TempDir
    private Path directory = Path.of("");

    private RealSet set;
    private CrashableCoordinator first;
    private Instant beforeFirstMaster = Instant.EPOCH;

    @BeforeEach
    void start() throws IOException {
        set = RealSet.start(directory);
        beforeFirstMaster = clock.instant();
        first = new CrashableCoordinator("first", set).start();
        set.awaitHealthy();
        await("heartbeats from the master").atMost(ofSeconds(60)).until(this::replicasReceiveMasterHeartbeats);
    }

    @AfterEach
    void end() {
        set.end();
    }

    @Test
    void the_failover_duration_includes_operator_downtime_even_if_the_old_master_has_restarted()
            throws IOException, InterruptedException {
        first.die();
        String master = set.master();
        set.node(master).kill();
        Instant killedAt = clock.instant();
        set.restart(master);
        set.node(master).awaitAnswer();
        await("the absence").atMost(ofSeconds(60)).until(() -> clock.instant().isAfter(killedAt.plus(ABSENCE)));
        Duration absence = Duration.between(killedAt, clock.instant());

        assertOneTotal(finishedBySuccessor(), absence);
    }

    @Test
    void an_operator_that_finishes_the_failover_of_another_reports_the_whole_duration() throws InterruptedException {
        // The second save names the target; the coordinator is gone before it can save the result.
        first.dieAtSave(3, true);
        AtomicReference<Instant> targetSavedAt = new AtomicReference<>(Instant.EPOCH);
        first.afterSave = _ -> targetSavedAt.set(clock.instant());
        set.node(set.master()).kill();
        Instant killedAt = clock.instant();
        first.awaitDeath();

        CrashableCoordinator successor = finishedBySuccessor();

        assertOneTotal(successor, Duration.between(killedAt, Objects.requireNonNull(targetSavedAt.get())));
    }

    @Test
    void an_operator_that_shuts_down_during_a_failover_finishes_it_first() throws InterruptedException {
        String oldMaster = set.master();
        CountDownLatch isDraining = new CountDownLatch(1);
        first.afterSave = record -> record.attempt().ifPresent(_ -> {
            first.drain();
            isDraining.countDown();
        });

        set.node(oldMaster).kill();
        assertThat(isDraining.await(60, TimeUnit.SECONDS)).isTrue();
        first.awaitDrained();
        first.die();

        assertThat(set.store.record().attempt()).isEmpty();
        assertThat(set.master()).isNotEqualTo(oldMaster);
    }

    private CrashableCoordinator finishedBySuccessor() throws InterruptedException {
        CrashableCoordinator successor = new CrashableCoordinator("successor", set).start();
        await("a completed failover")
                .atMost(ofSeconds(60))
                .until(() -> successor.emittedEvents.stream().anyMatch(event -> event.startsWith("FailoverCompleted")));
        await("its timeline")
                .atMost(ofSeconds(30))
                .until(() -> successor.timelines.stream().anyMatch(FailoverTimeline::isCompleted));
        successor.die();
        return successor;
    }

    private void assertOneTotal(CrashableCoordinator successor, Duration atLeast) {
        LastFailover last = set.store.record().lastFailover().orElseThrow();
        long total = last.totalMillis();
        assertThat(total)
                .isBetween(
                        atLeast.toMillis(),
                        Duration.between(beforeFirstMaster, clock.instant()).toMillis());
        assertThat(successor.emittedEvents)
                .filteredOn(event -> event.startsWith("FailoverCompleted"))
                .singleElement()
                .asString()
                .contains(" " + total + " ms after");
        assertThat(successor.timelines)
                .filteredOn(FailoverTimeline::isCompleted)
                .singleElement()
                .satisfies(timeline -> assertThat(timeline.sentence()).contains("took " + total + " ms"));
    }

    private boolean replicasReceiveMasterHeartbeats() throws IOException, StatusMap.MissingField {
        int hearing = 0;
        for (int port : set.ports()) {
            for (List<RespReply> peer :
                    TestNodeClient.status(port, RealNode.SET_PASSWORD).rows("peers")) {
                hearing += StatusMap.text(peer.get(ROLE_IN_PEER_ROW), "peers").equals("master") ? 1 : 0;
            }
        }
        return hearing == set.ports().size() - 1;
    }
}
