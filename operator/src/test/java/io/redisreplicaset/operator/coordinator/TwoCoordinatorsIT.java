package io.redisreplicaset.operator.coordinator;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/// Tests coordinators that run concurrently or crash during a failover, with real data nodes and one shared record.
final class TwoCoordinatorsIT {
    @TempDir
    private Path directory = Path.of("");

    private RealSet set;
    private WritableMasterMonitor openWrites;

    @BeforeEach
    void start() throws IOException {
        set = RealSet.start(directory);
        openWrites = new WritableMasterMonitor(set);
    }

    @AfterEach
    void end() {
        set.end();
    }

    @Test
    void two_concurrent_operators_never_promote_two_masters_in_one_epoch() throws IOException, InterruptedException {
        CrashableCoordinator one = new CrashableCoordinator("one", set).start();
        CrashableCoordinator two = new CrashableCoordinator("two", set).start();
        set.awaitHealthy();

        for (int round = 0; round < 3; round++) {
            String killed = set.master();
            set.node(killed).kill();
            awaitAnotherThan(killed);
            set.restart(killed);
            set.awaitHealthy();
        }
        String frozen = set.master();
        set.node(frozen).send(UnixSignal.STOP);
        awaitAnotherThan(frozen);
        set.node(frozen).send(UnixSignal.CONT);
        set.awaitHealthy();

        one.die();
        two.die();
        assertNoEpochHadTwoMasters();
        // A loaded machine may cause more failovers than the test did.
        assertThat(set.store.record().failovers()).isGreaterThanOrEqualTo(4);
        assertThat(completions(one) + completions(two))
                .isEqualTo(set.store.record().failovers());
    }

    @Test
    void a_failover_aborted_by_another_operator_just_before_promotion_is_counted_once() throws InterruptedException {
        CrashableCoordinator slow = new CrashableCoordinator("slow", set).start();
        set.awaitHealthy();
        CrashableCoordinator impatient = new CrashableCoordinator("impatient", set);
        impatient.dieAtSave(1, false);
        slow.afterSave = saved -> {
            if (saved.attempt()
                    .filter(open -> open.stage() == FailoverStage.PROMOTING)
                    .isPresent()) {
                slow.afterSave = _ -> {};
                impatient.start();
                await("the attempt is closed")
                        .atMost(ofSeconds(60))
                        .until(() -> set.store.record().attempt().isEmpty());
            }
        };
        int before = set.store.record().failovers();
        String killed = set.master();

        set.node(killed).kill();
        awaitAnotherThan(killed);

        slow.die();
        impatient.awaitDeath();
        assertNoEpochHadTwoMasters();
        assertThat(set.store.record().failovers()).isEqualTo(before + 1);
        assertThat(completions(slow) + completions(impatient)).isEqualTo(before + 1);
    }

    @Test
    void the_first_election_of_another_operator_is_not_taken_for_a_lost_status() throws InterruptedException {
        CrashableCoordinator late = new CrashableCoordinator("late", set);
        late.lateRecord.set(Optional.of(set.store.record()));
        CrashableCoordinator first = new CrashableCoordinator("first", set);
        first.dieAtSave(2, true);
        first.start().awaitDeath();

        late.start();
        set.awaitHealthy();

        late.die();
        assertThat(late.emittedEvents).noneMatch(event -> event.startsWith("DataLossRisk"));
        assertNoEpochHadTwoMasters();
    }

    private static long completions(CrashableCoordinator coordinator) {
        return coordinator.emittedEvents.stream()
                .filter(event -> event.matches("(Failover|Switchover)Completed: .*"))
                .count();
    }

    @Test
    void a_failover_whose_coordinator_dies_before_or_after_any_write_is_finished_by_another()
            throws IOException, InterruptedException {
        CrashableCoordinator present = new CrashableCoordinator("present-0", set).start();
        set.awaitHealthy();

        for (int save = 1; save <= 3; save++) {
            for (boolean before : new boolean[] {true, false}) {
                String killed = set.master();
                present.dieAtSave(save, before);
                set.node(killed).kill();
                present.awaitDeath();

                present = new CrashableCoordinator("present-" + save + before, set).start();
                awaitAnotherThan(killed);
                set.restart(killed);
                set.awaitHealthy();
            }
        }

        present.die();
        assertNoEpochHadTwoMasters();
    }

    @Tag("long")
    @Test
    void a_failover_whose_coordinator_dies_at_any_moment_is_finished_by_another(TestReporter reporter)
            throws IOException, InterruptedException {
        long seed = TestSeed.next();
        reporter.publishEntry("seed", String.valueOf(seed));
        Random random = new Random(seed);
        CrashableCoordinator present = new CrashableCoordinator("present-0", set).start();
        set.awaitHealthy();

        for (int round = 1; round <= 4; round++) {
            String killed = set.master();
            set.node(killed).kill();
            set.restart(killed);
            await().pollDelay(ofMillis(random.nextInt(120))).until(() -> true);
            present.die();

            present = new CrashableCoordinator("present-" + round, set).start();
            set.awaitHealthy();
        }

        present.die();
        assertNoEpochHadTwoMasters();
    }

    private void awaitAnotherThan(String name) {
        await("another master than " + name)
                .atMost(ofSeconds(60))
                .pollInterval(ofMillis(10))
                .pollDelay(ZERO)
                .until(() -> !set.master().equals(name));
    }

    private void assertNoEpochHadTwoMasters() throws InterruptedException {
        assertThat(openWrites.end())
                .isNotEmpty()
                .allSatisfy((epoch, nodes) ->
                        assertThat(nodes).as("epoch %d", epoch).hasSize(1));
    }
}
