package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.NumberedArchive.PATH;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.archive.Ancestry;
import io.redisreplicaset.operator.archive.Lineage;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `rrs archive remove`.
final class ArchiveRemoveTest {
    private Path directory;
    private Path store;
    private NumberedArchive archive;

    @BeforeEach
    void write(@TempDir Path temporary) throws IOException {
        directory = temporary;
        store = directory.resolve("numbered");
        archive = new NumberedArchive(store, AgeKeys.NONE).addBase().addSegments(100);
    }

    private String remove(String path, int exitCode, String... options) {
        TestArchive.Result result = TestArchive.at(store, path, directory).run("remove", options);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    private static List<String> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .toList();
        }
    }

    private void create(String path) throws IOException {
        Files.createDirectories(store.resolve(path).getParent());
        Files.createFile(store.resolve(path));
    }

    @Test
    void it_deletes_only_when_confirmed_and_only_what_an_archiver_has_written() throws IOException {
        List<String> others = List.of(
                "shop/cache/20260101T000000Z-nightly-12345678-1.rdb",
                PATH + "0/writers/0-id",
                PATH + "/notes.txt",
                PATH + "/bases/copy.rdb",
                PATH + "/old/writers/0-id");
        for (String path : others) {
            create(path);
        }
        create(PATH + "/writers/0-id");
        create(PATH + "/damaged/" + store.resolve(PATH).relativize(archive.segment(3)));
        create(store.relativize(archive.base(100)) + ".partial");

        assertThat(remove(PATH, 0)).contains("has 106 files", "which stay: 3", "add --yes");
        assertThat(files(store)).hasSize(111);

        assertThat(remove("/" + PATH + "/", 0, "--yes")).endsWith("Deleted the 106 files of " + PATH);
        assertThat(files(store)).containsExactlyInAnyOrderElementsOf(others);
        assertThat(remove(PATH, 1, "--yes")).isEqualTo("the store has no archive at " + PATH);
    }

    @ParameterizedTest
    @CsvSource({"shop/cache, Name " + PATH, "shop, has no archive", PATH + "/log, has no archive", "/, --path: expected"
    })
    void a_path_that_is_not_that_of_one_archive_is_refused(String path, String error) throws IOException {
        assertThat(remove(path, 1, "--yes")).contains(error);
        assertThat(files(store)).hasSize(103);
    }

    @Test
    void the_directory_of_one_shard_is_refused() throws IOException {
        store = RecordedArchives.copyTo(directory).store();

        assertThat(remove(SHARDED_SET + "/archive-1e1e1e1e/shard-0", 1, "--yes"))
                .contains("got a shard of");
    }

    @ParameterizedTest
    @CsvSource({"PT-20M", "P1D"})
    void an_archive_that_may_still_be_written_is_refused(Duration fromNow) throws IOException {
        create(PATH + "/shard-3/flushes/" + Instant.now().plus(fromNow).toEpochMilli() + "-" + "a".repeat(40)
                + "-1-FLUSHALL");

        assertThat(remove(PATH, 0)).contains("may still be in use", "Nothing was deleted");
        assertThat(remove(PATH, 1, "--yes")).contains("may still be in use");
        assertThat(files(store)).hasSize(104);

        remove(PATH, 0, "--yes", "--set-is-deleted");
        assertThat(files(store)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({SET + ", archive-0f0f0f0f, --once", SHARDED_SET + ", archive-1e1e1e1e, --shard=0"})
    void after_each_deletion_a_restore_gives_the_same_point_or_none(String set, String name, String option)
            throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        TestArchive commands = recorded.at(set);
        Set<String> restored = new HashSet<>();
        AtomicInteger deletions = new AtomicInteger();
        Set<String> failures = new HashSet<>();
        // Each attempt is interrupted after one deletion.
        for (int attempt = 0; !files(recorded.store().resolve(set + "/" + name)).isEmpty(); attempt++) {
            TestArchive.Result result = commands.run("restore", option, "--into=" + directory.resolve("to" + attempt));
            if (result.exitCode() == 0) {
                restored.add(result.output());
            }
            deletions.set(0);
            WatchedStore once = new WatchedStore(new DirectoryStore(recorded.store()), (_, _) -> {
                if (deletions.incrementAndGet() > 1) {
                    throw new IOException("killed");
                }
            });
            try {
                long _ = new ArchiveRemoval(new ArchiveDirectory(once, set + "/" + name)).run();
            } catch (IOException interrupted) {
                failures.add(String.valueOf(interrupted.getCause()));
            }
        }

        assertThat(restored).hasSize(1);
        assertThat(failures).containsExactly("java.io.IOException: killed");
    }

    @Test
    void nothing_else_goes_before_all_checksum_files_and_the_identity_goes_last() throws IOException {
        store = RecordedArchives.copyTo(directory).store();
        String path = SHARDED_SET + "/archive-1e1e1e1e";
        create(path + "/ancestry/1-0123456789abcdef");
        Queue<String> deleted = new ConcurrentLinkedQueue<>();
        WatchedStore watched = new WatchedStore(new DirectoryStore(store), (_, file) -> deleted.add(file));

        long _ = new ArchiveRemoval(new ArchiveDirectory(watched, path)).run();

        List<String> order = List.copyOf(deleted);
        assertThat(order.subList(0, 2)).allMatch(file -> file.endsWith(".sha256"));
        assertThat(order.subList(2, 8)).allMatch(file -> file.contains("/cuts/"));
        assertThat(order.getLast()).contains("/ancestry/");
    }

    @Test
    void a_store_that_refuses_is_reported_after_a_bounded_number_of_requests() {
        AtomicInteger refusals = new AtomicInteger();
        ArchiveRemoval removal = new ArchiveRemoval(archive.watchedBy((_, path) -> {
            if (path.contains("/log/")) {
                refusals.incrementAndGet();
                throw new IOException(path + ": 403 AccessDenied");
            }
        }));

        assertThatThrownBy(removal::run).hasMessageContainingAll("403 AccessDenied", "so far: 3", "repeat the command");
        assertThat(refusals).hasValueBetween(1, RequestPipeline.MAX_REQUESTS);
    }

    @Test
    void an_archiver_that_writes_meanwhile_is_reported() {
        ArchiveRemoval removal = new ArchiveRemoval(archive.watchedBy((_, path) -> {
            if (path.endsWith(archive.base(0).getFileName() + ".sha256")) {
                archive.addBase();
            }
        }));

        assertThatThrownBy(removal::run).hasMessageContaining("an archiver has just written it");
    }

    @Test
    void it_says_what_happens_to_the_archives_before_and_after_it() {
        Lineage lineage = new Lineage(List.of(
                new Lineage.Member("a", Optional.empty(), 1, true),
                new Lineage.Member("b", Optional.of(new Ancestry.Parent("a", 1)), 1, true),
                new Lineage.Member("c", Optional.of(new Ancestry.Parent("b", 1)), 1, true)));

        assertThat(RemoveCommand.consequences(lineage, "a"))
                .containsExactly("b continues it, and stays. That archive restores its own windows without this one.");
        assertThat(RemoveCommand.consequences(lineage, "b")).last().asString().endsWith("must name one of a, c.");
        assertThat(RemoveCommand.consequences(lineage, "c"))
                .singleElement()
                .asString()
                .endsWith("the data of b.");
    }
}
