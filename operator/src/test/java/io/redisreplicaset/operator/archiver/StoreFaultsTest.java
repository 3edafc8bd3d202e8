package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.SortedStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Single faults of a store, which [ArchiveSimTest] combines.
final class StoreFaultsTest {
    private final FaultyStore store = new FaultyStore(1);
    private final ArchiveDirectory archive = new ArchiveDirectory(store, "cache");
    private final SimulatedSet set = new SimulatedSet();
    private long nowMillis = 1_000_000;

    @Test
    void a_backup_survives_lost_replies_in_a_write_once_bucket_but_takes_no_other_file_for_its_own()
            throws IOException {
        store.isWriteOnce = true;
        store.lostReplies = 1;
        BackupFiles backups = new BackupFiles(store);

        assertThat(backups.save("a.rdb", content("abc"), 3)).isEqualTo(backups.save("a.rdb", content("abc"), 3));
        assertThat(store.paths(".*")).containsExactly("a.rdb", "a.rdb.sha256");
        assertThatThrownBy(() -> backups.save("a.rdb", content("abd"), 3)).hasMessageContaining("with other content");
    }

    @Test
    void listings_of_several_pages_and_directories_are_complete_and_in_order() throws IOException {
        for (int i = 0; i < 2_500; i++) {
            store.write("log/" + (i % 5 == 0 ? "" : i % 3 + "/") + i, content(""), 0);
        }
        for (boolean isUnsorted : List.of(false, true)) {
            store.isUnsorted = isUnsorted;
            List<String> listed = new ArrayList<>();
            new SortedStore(store).list("log/", (path, _) -> listed.add("log/" + path));

            assertThat(listed).isEqualTo(store.paths(".*"));
        }
    }

    @Test
    void a_second_set_is_refused_and_the_next_archiver_of_the_first_is_not() throws IOException {
        new ArchiveOwner(archive, false).claim(0, "first");
        ArchiveOwner second = new ArchiveOwner(archive, false);

        assertThatThrownBy(() -> second.claim(0, "second")).hasMessageContaining("is the archive of another set");
        assertThatThrownBy(() -> second.claim(1, "other")).hasMessageContaining("waiting for another shard");
        assertThat(second.isClaimed()).isFalse();
        new ArchiveOwner(archive, false).claim(0, "first");
    }

    @Test
    void a_shard_may_be_removed_and_added_again() throws IOException {
        for (String setId : List.of("removed", "added")) {
            ArchiveOwner owner = new ArchiveOwner(archive, false);
            owner.claim(0, "stays");
            owner.claim(1, setId);
        }

        assertThat(store.paths(".*")).hasSize(3);
    }

    @Test
    void the_operator_may_re_create_every_shard_with_a_new_id(@TempDir Path spool) throws IOException {
        Archiver.Settings settings = new Archiver.Settings(
                Map.of(0, new SetNodes(List.of(), spool, Optional.empty())),
                true,
                spool,
                Duration.ofSeconds(10),
                Duration.ofHours(1),
                true);
        ArchiveOwner owner = new Archiver(archive, settings).owner();

        owner.claim(0, "deleted");
        owner.claim(0, "re-created");
        new Archiver(archive, settings).owner().claim(0, "re-created-again");

        assertThat(store.paths(".*")).hasSize(3);
    }

    @Test
    void deleted_bases_are_reported_and_replaced_within_two_minutes_for_two_requests_a_minute(@TempDir Path spool)
            throws IOException, InterruptedException {
        ModelFeed archiver = start(spool);
        run(archiver, 10);
        store.listedPages = 0;
        run(archiver, 600);
        assertThat(store.listedPages).isLessThanOrEqualTo(20);

        long lostMillis = nowMillis;
        store.paths(".*/bases/.*").forEach(store::lose);
        run(archiver, 120);

        assertThat(archiver.report().warning()).contains("missing or truncated");
        assertThat(archiver.report().windows()).singleElement().matches(window -> window.fromMillis() > lostMillis);
    }

    @Test
    void a_lost_segment_is_reported_within_minutes_even_if_20_000_have_followed_it(@TempDir Path spool)
            throws IOException, InterruptedException {
        run(start(spool.resolve("first")), 60);
        List<String> early = store.paths(".*/log/.*");
        String last = early.getLast();
        byte[] copy = store.read(last).orElseThrow().readAllBytes();
        String later = last.replaceFirst("log/\\d+/\\d+", "log/00000002/000000025000");
        store.write(later, new ByteArrayInputStream(copy), copy.length);
        ModelFeed archiver = start(spool.resolve("second"));
        run(archiver, 30);
        assertThat(archiver.report().warning()).isEmpty();

        store.lose(early.get(early.size() / 2));
        run(archiver, 120);

        assertThat(archiver.report().warning()).contains("missing or truncated");
    }

    private ModelFeed start(Path spool) throws IOException, InterruptedException {
        return new ModelFeed(
                new SimulatedArchiver(
                        archive, SimulatedSet.ID, spool, () -> new ArchiveClock.Now(nowMillis, nowMillis)),
                set);
    }

    private void run(ModelFeed archiver, int seconds) throws IOException, InterruptedException {
        for (int i = 0; i < seconds; i++) {
            set.write(nowMillis, nowMillis);
            nowMillis += 500;
            archiver.step(nowMillis);
            nowMillis += 500;
        }
    }

    private static InputStream content(String text) {
        return new ByteArrayInputStream(text.getBytes(US_ASCII));
    }
}
