package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.archive.Ancestry;
import io.redisreplicaset.operator.archiver.RestoreTarget.Point;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sets that are re-created under one name. Each one's archive is a copy of the recorded one, so no time tells them
/// apart.
final class ArchiveFamilyTest {
    private static final String FIRST = "archive-0f0f0f0f";
    private static final long LAST_OFFSET = 3_632;
    private static final long BEGAN_MILLIS = 1_000;

    private RecordedArchives recorded;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = RecordedArchives.copyTo(directory);
    }

    @Test
    void the_latest_point_of_one_path_survives_any_number_of_disasters() throws IOException {
        for (String name : List.of("archive-c", "archive-0", "archive-b")) {
            restoreAndArchive(name, latest(SET).stream().path());

            assertThat(latest(SET).stream().path()).isEqualTo(SET + "/" + name + "/");
            assertThat(latest(SET).warnings()).isEmpty();
        }
        assertThat(recorded.at(SET).run("list").output()).contains("archive-b, which continues archive-0");
    }

    @Test
    void a_set_that_died_before_its_first_base_is_skipped_and_is_no_fork() throws IOException {
        begin("archive-a", "a", LAST_OFFSET, Optional.of(SET + "/" + FIRST));
        assertThat(latest(SET).stream().path()).contains(FIRST);
        assertThat(latest(SET).warnings()).isEmpty();

        RecordedArchives.copy(directory(FIRST).resolve("log"), directory("archive-a/log"));
        assertThat(latest(SET).stream().path()).contains(FIRST);
        assertThat(latest(SET).warnings()).singleElement().asString().contains("archive-a are missing");

        restoreAndArchive("archive-b", SET + "/" + FIRST);
        assertThat(latest(SET).stream().path()).contains("archive-b");
        assertThat(latest(SET).warnings()).isEmpty();
    }

    @Test
    void two_children_of_one_archive_are_refused_by_name() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);
        restoreAndArchive("archive-b", SET + "/" + FIRST);

        assertThatThrownBy(() -> latest(SET))
                .hasMessageContainingAll("Name one as the path", "archive-a (", "archive-b (")
                .hasMessageNotContaining(FIRST);
    }

    @Test
    void a_parent_that_went_on_beside_its_child_is_neither_skipped_nor_deleted() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);
        Path last = recorded.file(SET + "/" + FIRST, "/000000000016-");
        Files.copy(last, last.resolveSibling(last.getFileName().toString().replace("0016-", "0017-")));

        assertThatThrownBy(() -> latest(SET)).hasMessageContainingAll(FIRST + " (", "archive-a (");
        expireFully("archive-a");
        assertThat(archives()).contains(FIRST);
    }

    @Test
    void an_archive_that_is_named_is_restored_with_a_warning_about_its_successor() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);

        RestoreTarget.Plan plan = latest(SET + "/" + FIRST);

        assertThat(plan.stream().path()).contains(FIRST);
        assertThat(plan.warnings()).singleElement().asString().contains(SET + "/archive-a");
    }

    @Test
    void a_set_over_kept_volumes_succeeds_the_last_archive_of_its_identity_unless_it_lacks_writes() throws IOException {
        begin("archive-a", "0f0f0f0f-uid", LAST_OFFSET, Optional.empty());
        fill("archive-a");
        begin("archive-b", "0f0f0f0f-uid", LAST_OFFSET + 1, Optional.of(SET + "/" + FIRST));
        begin("archive-empty", "0f0f0f0f-uid", 200, Optional.empty());
        begin("archive-other", "another-uid", LAST_OFFSET, Optional.of("shop/carts/" + FIRST));

        assertThat(family("archive-a").parent().map(Ancestry.Parent::name)).contains(FIRST);
        assertThat(family("archive-b").parent().map(Ancestry.Parent::name)).contains("archive-a");
        assertThat(family("archive-empty").parent()).isEmpty();
        assertThat(family("archive-other").parent()).isEmpty();
    }

    @Test
    void earlier_archives_expire_only_once_the_last_covers_a_whole_retention_period() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);
        restoreAndArchive("archive-b", SET + "/archive-a");
        fill("archive-unrelated");

        family("archive-b").expire(Optional.of(Long.MAX_VALUE));
        Files.delete(recorded.file(SET + "/archive-b", "/000000000001-"));
        family("archive-b").expire(Optional.empty());
        family("archive-b").expire(Optional.of(BEGAN_MILLIS));
        assertThat(archives()).hasSize(4);

        family("archive-b").expire(Optional.of(BEGAN_MILLIS + 1));
        assertThat(archives()).containsExactly("archive-b", "archive-unrelated");
        try (Stream<Path> left = Files.walk(directory(FIRST))) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void a_file_that_no_archiver_has_written_outlasts_a_superseded_archive() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);
        Path notes = Files.writeString(directory(FIRST).resolve("notes.txt"), "");

        expireFully("archive-a");

        assertThat(archives()).containsExactly("archive-a");
        assertThat(notes).exists();
    }

    @Test
    void the_parent_of_a_fork_does_not_expire() throws IOException {
        restoreAndArchive("archive-a", SET + "/" + FIRST);
        restoreAndArchive("archive-b", SET + "/" + FIRST);

        expireFully("archive-b");

        assertThat(archives()).hasSize(3);
    }

    @Test
    void a_sharded_set_succeeds_and_expires_its_parent_too() throws IOException {
        String parent = SHARDED_SET + "/archive-1e1e1e1e";
        String child = SHARDED_SET + "/archive-0";
        ArchiveFamily family = new ArchiveFamily(open(child));
        family.begin(new ArchivedSet("new", Map.of(0, 0L, 1, 0L)), Optional.of(parent + "/shard-0/"), BEGAN_MILLIS);
        RecordedArchives.copy(recorded.store().resolve(parent), recorded.store().resolve(child));

        RestoreTarget.Plan first = plan(SHARDED_SET, new Point.Latest(), Optional.of(0));
        assertThat(first.stream().path()).isEqualTo(child + "/shard-0/");

        Files.delete(recorded.file(child, "shard-0/log/"));
        family.expire(Optional.of(Long.MAX_VALUE));
        Point same = new Point.At(Instant.ofEpochMilli(first.millis()));
        assertThat(plan(SHARDED_SET, same, Optional.of(1)).stream().path()).isEqualTo(child + "/shard-1/");
    }

    private void restoreAndArchive(String name, String restoredFrom) throws IOException {
        begin(name, "uid of " + name, 0, Optional.of(restoredFrom));
        fill(name);
    }

    private void begin(String name, String setId, long offset, Optional<String> restoredFrom) throws IOException {
        assertThat(family(name).isEmpty()).isTrue();
        family(name).begin(new ArchivedSet(setId, Map.of(0, offset)), restoredFrom, BEGAN_MILLIS);
        assertThat(family(name).isEmpty()).isFalse();
    }

    private void fill(String name) throws IOException {
        RecordedArchives.copy(directory(FIRST), directory(name));
    }

    private void expireFully(String name) throws IOException {
        Files.delete(recorded.file(SET + "/" + name, "/000000000001-"));
        family(name).expire(Optional.of(Long.MAX_VALUE));
    }

    private List<String> archives() throws IOException {
        return ArchiveContents.listAll(open(SET), Set.of()).stream()
                .map(archive -> archive.family().name())
                .toList();
    }

    private RestoreTarget.Plan latest(String path) throws IOException {
        return plan(path, new Point.Latest(), Optional.empty());
    }

    private RestoreTarget.Plan plan(String path, Point point, Optional<Integer> shard) throws IOException {
        return new RestoreTarget(point, shard).plan(open(path), Set.of());
    }

    private ArchiveFamily family(String name) {
        return new ArchiveFamily(open(SET + "/" + name));
    }

    private ArchiveDirectory open(String path) {
        return new ArchiveDirectory(new DirectoryStore(recorded.store()), path);
    }

    private Path directory(String name) {
        return recorded.store().resolve(SET).resolve(name);
    }
}
