package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.MembershipUnderTest;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles.Copy;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a member whose AOF a full sync displaces.
final class DisplacedCopiesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final DataPosition REPLACED = new DataPosition(1, 3, 150);
    private static final Copy KEPT = new Copy("displaced-3-150.aof", 3, 150);

    private final SnapshotFixture node = new SnapshotFixture();
    private final ManualDiskWorker worker = new ManualDiskWorker();
    private final Path directory;
    private boolean masterHasItsWrites;

    DisplacedCopiesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node.settings.set(Directives.DIR, directory.toString());
        node.settings.set(Directives.APPEND_ONLY, true);
        Path aof = Files.createDirectory(directory.resolve("appendonlydir"));
        Files.writeString(aof.resolve("appendonly.aof.manifest"), "file base seq 1 type b\n");
        Files.writeString(aof.resolve("base"), "data");
    }

    private DisplacedCopies start() {
        MembershipUnderTest membership = new MembershipUnderTest() {
            @Override
            public boolean isMember() {
                return true;
            }

            @Override
            public boolean contains(DataPosition other) {
                return masterHasItsWrites;
            }

            @Override
            public boolean mayLackAckedWritesOf(DataPosition replaced) {
                return !masterHasItsWrites;
            }
        };
        return new DisplacedCopies(
                node.core.env(), node.core.dataset(), membership, new SnapshotDisk(worker, Runnable::run, 1));
    }

    @Test
    void the_next_process_reports_a_kept_aof() {
        start().dataReplaced(REPLACED);
        worker.run();
        DisplacedCopies next = start();

        next.tick(0);
        worker.run();

        assertThat(next.list()).containsExactly(KEPT);
    }

    @Test
    void a_copy_is_deleted_once_a_heartbeat_proves_that_the_master_has_its_writes() {
        DisplacedCopies copies = start();
        copies.dataReplaced(REPLACED);
        worker.run();
        assertThat(copies.list()).containsExactly(KEPT);

        masterHasItsWrites = true;
        copies.tick(SECOND);
        worker.run();

        assertThat(copies.list()).isEmpty();
        assertThat(directory.resolve(KEPT.name())).doesNotExist();
    }

    @Test
    void a_slow_disk_delays_the_next_save_and_the_copy_is_still_reported() {
        DisplacedCopies copies = start();
        worker.hangs = true;

        copies.dataReplaced(REPLACED);
        assertThat(node.core.dataset().state().isKeepingFiles()).isTrue();

        worker.hangs = false;
        worker.run();
        assertThat(node.core.dataset().state().isKeepingFiles()).isFalse();
        assertThat(copies.list()).containsExactly(KEPT);
    }

    @Test
    void an_aof_that_had_no_manifest_is_not_outnumbered_by_older_copies() throws IOException {
        for (String name : List.of("0-0", "1-10", "2-20", "3-30", "4-40")) {
            Files.createDirectory(directory.resolve("displaced-" + name + ".aof"));
        }
        DisplacedCopies copies = start();

        copies.tick(0);
        worker.run();

        assertThat(copies.list()).extracting(Copy::epoch).containsExactly(2L, 3L, 4L, 0L);
    }

    @Test
    void a_copy_is_not_deleted_for_space_while_it_shares_its_files_with_the_aof() throws IOException {
        node.settings.set(Directives.DIR_MAX_BYTES, 1L);
        DisplacedCopies copies = start();
        copies.dataReplaced(REPLACED);
        worker.run();
        assertThat(copies.list()).containsExactly(KEPT);

        Files.delete(directory.resolve("appendonlydir/base"));
        Files.delete(directory.resolve("appendonlydir/appendonly.aof.manifest"));
        copies.tick(SECOND);
        worker.run();

        assertThat(copies.list()).isEmpty();
    }
}
