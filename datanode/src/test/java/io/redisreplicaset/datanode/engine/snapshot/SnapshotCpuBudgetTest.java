package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture.RecordingTarget;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotJob.End;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotCpuBudgetTest {
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int PAUSES = 100;

    private final SnapshotFixture node = new SnapshotFixture();
    private final RecordingTarget target = new RecordingTarget();
    private int pauses;

    private SnapshotJob newJob() {
        node.set(0, "key", "value");
        return node.newJob(
                RdbMetadataSource.NONE, node.core.dataset().keyspace().reader(), target);
    }

    /// Makes the budget ask for a long pause `PAUSES` times, and runs `onPause` each time.
    private void exhaustBudget(Runnable onPause) {
        node.snapshotRunner.cpuPause = () -> {
            if (pauses == PAUSES) {
                return 0;
            }
            pauses++;
            onPause.run();
            return SECOND_NANOS;
        };
    }

    @Test
    void a_job_pauses_in_short_sleeps_until_the_budget_lets_it_finish() {
        SnapshotJob job = newJob();
        exhaustBudget(() -> {});

        ManualSnapshotExecutor.finish(job);

        assertThat(pauses).isEqualTo(PAUSES);
        assertThat(node.snapshotRunner.longestPauseNanos).isBetween(1L, 10_000_000L);
        assertThat(job.end()).isEqualTo(new End.Complete());
        SnapshotFixture other = new SnapshotFixture();
        other.load(target.bytes(), false);
        assertThat(other.digest()).isEqualTo(node.digest());
    }

    @Test
    void a_pausing_job_reports_progress_so_that_it_is_not_taken_for_a_hung_disk() {
        SnapshotJob job = newJob();
        List<Long> progress = new ArrayList<>();
        exhaustBudget(() -> progress.add(job.progress()));

        ManualSnapshotExecutor.finish(job);

        assertThat(progress).hasSize(PAUSES).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void a_job_can_pause_after_the_first_kilobytes_of_a_large_collection() {
        EngineUnderTest engine = new EngineUnderTest();
        ClientUnderTest client = engine.client();
        for (int i = 0; i < 5000; i++) {
            client.send("ZADD", "k", "1", "member:" + i);
        }
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        writer.database(0, 1, 0);

        writer.entry(Objects.requireNonNull(
                engine.core.dataset().keyspace().database(0).find(new byte[] {'k'})));

        assertThat(writer.hasRest()).isTrue();
        assertThat(writer.size()).isLessThan(16 * 1024);
    }

    @Test
    void a_cancelled_job_stops_pausing() {
        SnapshotJob job = newJob();
        exhaustBudget(job::cancel);

        ManualSnapshotExecutor.finish(job);

        assertThat(pauses).isOne();
        assertThat(job.end()).isEqualTo(new End.Aborted());
    }

    @Test
    void a_job_stops_pausing_once_writes_or_memory_wait_for_it() {
        SnapshotJob job = newJob();
        exhaustBudget(job::stopYielding);

        ManualSnapshotExecutor.finish(job);

        assertThat(pauses).isOne();
        assertThat(job.end()).isEqualTo(new End.Complete());
    }

    @Test
    void a_blocking_save_never_pauses(@TempDir Path directory) throws IOException {
        SnapshotsOnDisk disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
        exhaustBudget(() -> {});

        disk.snapshots.saveNow();

        assertThat(pauses).isZero();
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }
}
