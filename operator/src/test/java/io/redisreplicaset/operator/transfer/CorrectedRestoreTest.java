package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.backup.RestoreRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// `rrs transfer restore` on a volume that holds an earlier download.
final class CorrectedRestoreTest {
    private static final String STREAM_ID = "5d".repeat(20);
    private static final int META_COPY_BYTES = 4096;

    @TempDir
    private Path store;

    @TempDir
    private Path disk;

    @BeforeEach
    void backUp() throws IOException {
        for (String day : new String[] {"friday", "monday"}) {
            String rdb =
                    "REDIS0012" + aux("ctime", "86400") + aux("repl-id", STREAM_ID) + aux("repl-offset", "7") + day;
            byte[] bytes = rdb.getBytes(StandardCharsets.ISO_8859_1);
            new BackupFiles(new DirectoryStore(store))
                    .save(day + ".rdb", new ByteArrayInputStream(bytes), bytes.length);
        }
    }

    private static String aux(String name, String value) {
        return "\u00fa" + (char) name.length() + name + (char) value.length() + value;
    }

    private String run(int exitCode, String... options) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.concat(
                        Stream.of("restore", "--folder=" + store, "--into=" + disk), Stream.of(options))
                .toArray(String[]::new);
        int actual = new CommandLine(TransferCommand.class)
                .setOut(new PrintWriter(output, true))
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    /// Restores as the operator does.
    private OriginStatus restore(String day) {
        return RestoreRecord.parse(run(0, "--path=" + day + ".rdb", "--request=" + day, "--id=" + day))
                .origin()
                .orElseThrow();
    }

    private void assertHolds(String day) {
        assertThat(disk.resolve(RestoreToDisk.SNAPSHOT)).hasSameBinaryContentAs(store.resolve(day + ".rdb"));
    }

    private void writeMeta(String first, String second) throws IOException {
        Files.writeString(disk.resolve(RestoreToDisk.NODE_META), padded(first) + padded(second));
    }

    private static String padded(String copy) {
        return copy + "\0".repeat(META_COPY_BYTES - copy.length());
    }

    private static String promised(int epoch) {
        return "format=2\npromised-epoch=" + epoch + "\npromised-to=\n";
    }

    @Test
    void the_record_names_the_backup_and_outlives_the_store() throws IOException {
        OriginStatus origin = restore("friday");
        Files.delete(store.resolve("friday.rdb"));

        assertThat(origin.sentence()).isEqualTo("Restored from the backup friday.rdb as of 1970-01-02T00:00:00Z");
        assertThat(origin.position()).isEqualTo(STREAM_ID + ":7");
        assertThat(restore("friday")).isEqualTo(origin);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void another_backup_replaces_a_download_whose_node_has_not_voted(boolean hasLoaded) throws IOException {
        restore("friday");
        writeMeta(hasLoaded ? promised(0) : "", "");
        Path aof = Files.createDirectory(disk.resolve(RestoreToDisk.AOF_DIRECTORY));
        Files.createFile(aof.resolve("appendonly.aof.manifest"));

        assertThat(restore("monday").from()).isEqualTo("monday.rdb");
        assertHolds("monday");
        assertThat(disk.toFile().list()).containsExactlyInAnyOrder(RestoreToDisk.MARKER_FILE, RestoreToDisk.SNAPSHOT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void data_that_may_have_been_served_stays_under_its_own_name(boolean isDamaged) throws IOException {
        restore("friday");
        writeMeta(promised(0), isDamaged ? "garbage" : promised(1));

        assertThat(restore("monday").request()).isEqualTo("friday");
        assertHolds("friday");
    }

    @Test
    void a_marker_of_release_0_4_is_replaced_only_before_a_vote() throws IOException {
        restore("friday");
        Files.writeString(disk.resolve(RestoreToDisk.MARKER_FILE), "friday.rdb");
        writeMeta(promised(1), "");
        assertThat(restore("monday").from()).isEqualTo("friday.rdb");

        writeMeta("", "");
        assertThat(restore("monday").from()).isEqualTo("monday.rdb");
        assertHolds("monday");
    }

    @ParameterizedTest
    @ValueSource(strings = {"monday.rdb", "monday.rdb.sha256"})
    void a_download_stays_while_the_store_lacks_its_replacement(String missing) throws IOException {
        OriginStatus origin = restore("friday");
        Files.delete(store.resolve(missing));

        assertThat(run(1, "--path=monday.rdb", "--id=monday")).contains("the store has no " + missing);

        assertHolds("friday");
        Files.delete(store.resolve("friday.rdb"));
        assertThat(restore("friday")).isEqualTo(origin);
    }

    @Test
    void a_replacement_that_was_killed_after_it_removed_the_data_is_completed() throws IOException {
        restore("friday");
        Files.delete(disk.resolve(RestoreToDisk.SNAPSHOT));
        Path discarded = Files.createDirectory(disk.resolve(RestoreToDisk.DISCARDED_AOF));
        Files.writeString(discarded.resolve("appendonly.aof.manifest"), "a part");

        restore("monday");

        assertHolds("monday");
        assertThat(discarded).doesNotExist();
    }

    @Test
    void without_an_id_another_backup_is_refused() {
        run(0, "--path=friday.rdb");
        run(0, "--path=friday.rdb");

        assertThat(run(1, "--path=monday.rdb")).contains("monday.rdb is not restored", "friday.rdb is restored");
        assertHolds("friday");
    }
}
