package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which full syncs make a member keep its snapshot aside, and for how long.
final class DisplacedSnapshotTest {
    private final WiredLinks links = new WiredLinks();
    private final Path directory;
    private final WiredNode master;
    private final WiredNode lagging;
    private final WiredNode replica;
    private final Link link;

    DisplacedSnapshotTest(@TempDir Path ofMaster, @TempDir Path ofLagging, @TempDir Path directory) {
        this.directory = directory;
        master = WiredNode.member(ofMaster, "cache-0", "enable-debug-command yes");
        lagging = WiredNode.member(ofLagging, "cache-1", "enable-debug-command yes");
        replica = WiredNode.member(directory, "cache-2");
        master.promote(1);
        master.ask("SET early value");
        links.follow(lagging, master, 1).ofReplica().closes();
        link = links.follow(replica, master, 1);
        replica.advance(1000);
        master.ask("SET late value");
        links.carryAll();
    }

    private void failOverToLagging() {
        lagging.promote(2);
        links.follow(replica, lagging, 2);
        replica.advance(2000);
        assertThat(replica.ask("EXISTS late")).isEqualTo(":0");
    }

    private List<String> displaced() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith("displaced-"))
                    .toList();
        }
    }

    @Test
    void a_snapshot_with_lost_writes_outlives_the_next_save_and_is_reported() throws IOException {
        replica.ask("SAVE");
        byte[] saved = Files.readAllBytes(directory.resolve("dump.rdb"));
        String name = "displaced-1-" + replica.offset() + ".rdb";

        failOverToLagging();

        assertThat(directory.resolve(name)).hasBinaryContent(saved);
        assertThat(Files.readAllBytes(directory.resolve("dump.rdb"))).isNotEqualTo(saved);
        assertThat(replica.coordinatorCommand("STATUS")).contains("\"displaced\"", name);
    }

    @Test
    void no_save_begins_by_itself_until_the_old_snapshot_is_kept() throws IOException {
        byte[] saved = Files.readAllBytes(directory.resolve("dump.rdb"));
        replica.engine.core.dataset().state().beginKeepingFiles();

        failOverToLagging();
        assertThat(directory.resolve("dump.rdb")).hasBinaryContent(saved);

        replica.engine.core.dataset().state().endKeepingFiles();
        replica.advance(1000);
        assertThat(Files.readAllBytes(directory.resolve("dump.rdb"))).isNotEqualTo(saved);
    }

    @Test
    void a_full_sync_within_an_epoch_keeps_nothing() throws IOException {
        link.ofReplica().closes();
        master.ask("DEBUG CHANGE-REPL-ID");
        replica.advance(3000);

        WiredLinks.carry(links.open(replica, master));

        assertThat(master.info("sync_full")).isEqualTo("3");
        assertThat(replica.status("linkStatus")).isEqualTo("up");
        assertThat(displaced()).isEmpty();
        assertThat(replica.coordinatorCommand("STATUS")).doesNotContain("displaced");
    }

    @Test
    void a_snapshot_is_deleted_when_the_next_one_needs_its_space() throws IOException {
        replica.ask("SAVE");
        failOverToLagging();
        assertThat(displaced()).hasSize(1);

        replica.engine.core.env().settings().set(Directives.DIR_MAX_BYTES, 1L << 20);
        replica.advance(2000);

        assertThat(displaced()).isEmpty();
        assertThat(replica.coordinatorCommand("STATUS")).doesNotContain("displaced");
    }

    @Test
    void the_next_snapshot_is_estimated_from_the_last_one_and_not_from_memory() throws IOException {
        lagging.promote(2);
        lagging.ask("DEBUG POPULATE 2000 compressible 1000");
        replica.ask("SAVE");
        links.follow(replica, lagging, 2);
        replica.advance(2000);

        assertThat(replica.ask("DBSIZE")).isEqualTo(":2001");
        replica.engine.core.env().settings().set(Directives.DIR_MAX_BYTES, 65L << 20);
        replica.advance(2000);

        assertThat(displaced()).hasSize(1);
    }

    @Test
    void only_the_three_newest_copies_stay() throws IOException {
        for (int offset = 8; offset <= 10; offset++) {
            Files.createFile(directory.resolve("displaced-1-" + offset + ".rdb"));
        }
        replica.ask("SAVE");

        failOverToLagging();

        assertThat(displaced()).hasSize(3).doesNotContain("displaced-1-8.rdb");
    }
}
