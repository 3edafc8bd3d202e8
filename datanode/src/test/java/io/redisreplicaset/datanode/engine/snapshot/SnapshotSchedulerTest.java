package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler.User;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotSchedulerTest {
    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private final List<String> events = new ArrayList<>();

    /// A consumer that joins every snapshot job and records its callbacks.
    private class Listening implements User {
        private final String name;

        Listening(String name) {
            this.name = name;
        }

        @Override
        public boolean joins(SharedSnapshotFile file) {
            events.add(name + " joins");
            return true;
        }

        @Override
        public void written() {
            events.add(name + " has it");
        }

        @Override
        public void failed(SnapshotFailure why) {
            events.add(name + " has none: " + why.reason());
        }
    }

    private final User one = new Listening("one");
    private final User two = new Listening("two");

    @BeforeEach
    void two_users_and_some_data() {
        disk = new SnapshotsOnDisk(node, directory);
        disk.scheduler.register(one);
        disk.scheduler.register(two);
        for (int i = 0; i < 300; i++) {
            node.set(0, "key" + i, "x".repeat(1000));
        }
    }

    private void begin() {
        disk.scheduler.begin(RdbMetadataSource.NONE);
    }

    @Test
    void one_job_serves_all_consumers_waiting_for_a_snapshot() {
        begin();
        assertThat(disk.scheduler.isIdle()).isFalse();
        disk.runIterations(1);
        assertThat(events).containsExactly("one joins", "two joins", "one has it", "two has it");
        assertThat(disk.scheduler.isIdle()).isTrue();
    }

    @Test
    void only_one_job_runs_at_a_time() {
        begin();
        assertThatThrownBy(this::begin).isInstanceOf(IllegalStateException.class);
        assertThat(disk.scheduler.mayBegin(node.clock.nanos())).isFalse();
    }

    @Test
    void the_snapshot_is_reserved_until_the_last_reservation_ends() {
        List<String> holders = new ArrayList<>(List.of("backup", "digest"));
        disk.scheduler.reserveWhile(() -> holders.contains("backup"));
        disk.scheduler.reserveWhile(() -> holders.contains("digest"));

        holders.remove("digest");
        assertThat(disk.scheduler.isReserved()).isTrue();
        holders.remove("backup");
        assertThat(disk.scheduler.isReserved()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"EXPENDABLE, true, true", "PREEMPTIBLE, false, true", "NORMAL, false, false"})
    void the_priority_of_a_job_decides_what_may_cancel_it(
            SnapshotPriority priority, boolean yieldsToAnyJob, boolean isPreempted) {
        disk.scheduler.beginFor(one, priority, new RdbWriter(false, false), disk.disk.share(directory.toString()));
        assertThat(disk.scheduler.isIdle()).isEqualTo(yieldsToAnyJob);

        disk.scheduler.preempt("a full sync");

        assertThat(events.contains("one has none: a full sync")).isEqualTo(isPreempted);
    }

    @Test
    void copy_on_write_memory_is_released_once_all_keys_are_read() {
        begin();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isTrue();
        disk.runIterations(1);
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
    }

    @Test
    void a_job_is_cancelled_when_its_last_consumer_leaves() throws IOException {
        begin();
        node.snapshotRunner.runSome(0);
        disk.scheduler.leave(one);
        assertThat(disk.scheduler.isIdle()).isFalse();
        disk.scheduler.leave(two);
        assertThat(disk.scheduler.isIdle()).isTrue();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
        disk.runIterations(1);
        assertThat(disk.temporaries()).isEmpty();
        assertThat(events).containsExactly("one joins", "two joins");
    }

    @Test
    void a_new_job_can_start_immediately_after_a_cancellation() {
        begin();
        disk.scheduler.cancel("it has to be");
        begin();
        disk.runIterations(1);
        assertThat(events)
                .containsExactly(
                        "one joins",
                        "two joins",
                        "one has none: it has to be",
                        "two has none: it has to be",
                        "one joins",
                        "two joins",
                        "one has it",
                        "two has it");
    }

    @Test
    void running_out_of_memory_aborts_the_job_and_delays_the_next() {
        begin();
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        disk.runIterations(1);
        assertThat(events)
                .contains("one has none: out of copy-on-write memory", "two has none: out of copy-on-write memory");
        assertThat(disk.scheduler.isIdle()).isTrue();
        assertThat(disk.scheduler.mayBegin(node.clock.nanos())).isFalse();
        node.clock.advanceMillis(5000);
        assertThat(disk.scheduler.mayBegin(node.clock.nanos())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5, true", "3, false"})
    void the_snapshot_thread_yields_the_cpu_only_below_a_quarter_of_the_copy_on_write_budget(
            int part, boolean givesWay) {
        long budget = 30_000_000;
        SnapshotScheduler scheduler = new SnapshotScheduler(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset(),
                node.core.memoryLimits(),
                disk.disk,
                node.snapshotRunner,
                task -> {},
                () -> budget);
        scheduler.register(one);
        node.set(0, "large", "x".repeat((int) (budget / part)));
        scheduler.begin(RdbMetadataSource.NONE);
        node.set(0, "large", "small");
        scheduler.endOfIteration(node.clock.nanos());

        node.snapshotRunner.runSome(1);

        assertThat(node.snapshotRunner.yieldCount > 0).isEqualTo(givesWay);
    }

    @Test
    void aborts_are_counted_by_cause() {
        NodeStats stats = node.core.diagnostics().stats();
        begin();
        disk.scheduler.fail(SnapshotFailure.SILENT_DISK);
        begin();
        disk.scheduler.cancel("the data was flushed");
        begin();
        disk.scheduler.leave(one);
        disk.scheduler.leave(two);
        begin();
        disk.runIterations(1);

        assertThat(List.of(stats.snapshotsOutOfMemory, stats.snapshotsFailedOnDisk, stats.snapshotsCancelled))
                .containsExactly(0L, 1L, 2L);
    }

    @Test
    void a_job_waits_for_cancelled_jobs_to_stop() {
        node.snapshotRunner.isFull = true;
        begin();
        disk.scheduler.tick(node.clock.nanos());
        node.snapshotRunner.isFull = false;
        disk.scheduler.tick(node.clock.nanos());
        disk.runIterations(1);
        assertThat(events).contains("one has it");
    }

    @Test
    void a_job_fails_with_a_disk_error_if_all_snapshot_threads_stay_blocked() {
        node.snapshotRunner.isFull = true;
        begin();
        for (int seconds = 0; seconds <= SnapshotStallDetector.LIMIT_SECONDS; seconds++) {
            assertThat(events).hasSize(2);
            disk.scheduler.tick(node.clock.nanos());
            node.clock.advanceMillis(1000);
        }
        disk.scheduler.tick(node.clock.nanos());
        assertThat(events).contains("one has none: the disk is not responding");
    }

    @Test
    void an_exception_in_the_snapshot_thread_is_rethrown_on_the_main_thread() {
        disk.scheduler.register(new Listening("three") {
            @Override
            public boolean joins(SharedSnapshotFile file) {
                file.saveAs("\0");
                return true;
            }
        });
        begin();
        assertThatThrownBy(() -> disk.runIterations(2))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("unexpected exception in the snapshot thread");
    }

    @Test
    void reports_progress_and_copy_on_write_memory() {
        begin();
        assertThat(disk.scheduler.progress()).isEqualTo(new RunningSnapshot.Progress(0, 300, 0));
        node.set(0, "key1", "changed");
        node.snapshotRunner.runSome(1);
        RunningSnapshot.Progress progress = disk.scheduler.progress();
        assertThat(progress.keysWritten()).isEqualTo(300);
        assertThat(progress.heldBytes()).isPositive();
        disk.runIterations(1);
        assertThat(disk.scheduler.progress()).isEqualTo(RunningSnapshot.Progress.NONE);
        assertThat(disk.scheduler.lastHeldBytes()).isEqualTo(progress.heldBytes());
    }
}
