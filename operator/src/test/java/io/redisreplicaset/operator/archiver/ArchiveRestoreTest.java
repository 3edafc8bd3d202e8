package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `rrs archive list` and `restore` on the recorded archives, whole and damaged.
final class ArchiveRestoreTest {
    /// The segment with the first writes after the failover, and the last restorable time without it.
    private static final String SEGMENT = "/000000000007-";

    private static final String BEFORE_SEGMENT = "2026-12-30T22:50:43.619Z";
    private static final String AFTER_GAP = "2026-12-30T22:50:59.208Z";

    private RecordedArchives recorded;
    private TestArchive archive;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = RecordedArchives.copyTo(directory);
        archive = recorded.at(SET);
    }

    @Test
    void the_list_has_the_windows_and_the_flushes() {
        assertThat(archive.run("list").output()).isEqualTo("""
            Archive shop/cache/archive-0f0f0f0f

            RESTORABLE FROM            TO
            2026-12-30T22:50:40.753Z   2026-12-30T22:50:48.893Z
            2026-12-30T22:50:59.208Z   2026-12-30T22:51:01.827Z

            FLUSH                   TIME                       COMMAND
            20261230T225046Z-2026   2026-12-30T22:50:46.322Z   FLUSHALL\
            """);
    }

    @Test
    void both_ends_of_each_window_can_be_restored_and_the_last_is_the_default() {
        for (String end : List.of("22:50:40.753Z", "22:50:48.893Z", "22:50:59.208Z", "22:51:01.827Z")) {
            Instant time = Instant.parse("2026-12-30T" + end);
            assertThat(archive.restore("--time=" + time).millis()).isEqualTo(time.toEpochMilli());
        }
        assertThat(Instant.ofEpochMilli(archive.restore().millis())).isEqualTo("2026-12-30T22:51:01.827Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --time=2026-12-30 23:00 +01:00  | is before the beginning of the archive. The nearest valid time is 2026-12-30T22:50:40.753Z
        --time=2026-12-30T22:50:40.700Z | has no base before it from which the log is complete. The nearest valid time is 2026-12-30T22:50:40.753Z
        --time=2026-12-30T22:50:55Z     | is in a gap of the archive. The nearest valid times are 2026-12-30T22:50:48.893Z and 2026-12-30T22:50:59.208Z
        --time=2026-12-30T22:51:02Z     | is after the end of the archive. The nearest valid time is 2026-12-30T22:51:01.827Z
        --time=2026-12-30T22:50:45      | expected a time with a zone
        --before-flush=20261230T225046Z | Its latest is 20261230T225046Z-2026
        --shard=0                       | is not the archive of a sharded set
        --shard=-1                      | --shard: expected 0 or more
        """)
    void a_target_that_cannot_be_restored_is_refused_with_its_cause(String option, String cause) {
        assertThat(archive.refusal(option)).contains(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "truncated", "emptied", "swapped"})
    void a_damaged_segment_blocks_only_the_times_that_need_it(String damage) throws IOException {
        Path file = recorded.file(SET, SEGMENT);
        byte[] bytes = Files.readAllBytes(file);
        switch (damage) {
            case "flipped" -> bytes[bytes.length / 2] ^= 1;
            case "truncated" -> bytes = Arrays.copyOf(bytes, bytes.length - 1);
            case "emptied" -> bytes = new byte[0];
            default -> bytes = Files.readAllBytes(recorded.file(SET, "/000000000003-"));
        }
        Files.write(file, bytes);

        assertThat(archive.refusal(recorded.point(SET, "flushed").option()))
                .contains(file.getFileName() + " is damaged")
                .endsWith("The nearest valid times are " + BEFORE_SEGMENT + " and " + AFTER_GAP);
        archive.restore("--time=" + BEFORE_SEGMENT);
        archive.restore("--time=" + AFTER_GAP);
    }

    @Test
    void a_deleted_segment_is_a_gap_up_to_the_next_base() throws IOException {
        Files.delete(recorded.file(SET, SEGMENT));

        assertThat(archive.refusal("--before-flush=20261230T225046Z-2026"))
                .contains("has no base before it from which the log is complete", BEFORE_SEGMENT, AFTER_GAP);
    }

    @Test
    void the_latest_point_does_not_move_back_past_a_damaged_base() throws IOException {
        Path base = recorded.file(SET, "-3029.rdb");
        Files.write(base, new byte[] {0}, StandardOpenOption.APPEND);

        assertThat(archive.refusal())
                .contains(base.getFileName().toString())
                .endsWith("The nearest valid time is 2026-12-30T22:50:48.893Z");
    }

    @Test
    void the_list_treats_an_empty_segment_like_a_missing_one() throws IOException {
        String whole = archive.run("list").output();
        Path segment = recorded.file(SET, "/000000000014-");

        Files.write(segment, new byte[0]);
        String emptied = archive.run("list").output();
        Files.delete(segment);

        assertThat(emptied).isNotEqualTo(whole).isEqualTo(archive.run("list").output());
    }

    @Test
    void a_shard_is_refused_if_another_one_lacks_a_segment() throws IOException {
        Files.delete(recorded.file(SHARDED_SET, "shard-1/bases/"));

        assertThat(recorded.at(SHARDED_SET).refusal("--shard=0")).contains("has no base before it");
    }

    @Test
    void a_damaged_cut_is_refused_with_the_cuts_beside_it() throws IOException {
        Files.writeString(recorded.file(SHARDED_SET, "/cuts/"), "shard 0", StandardOpenOption.APPEND);
        String first = recorded.file(SHARDED_SET, "/cuts/").getFileName().toString();

        assertThat(recorded.at(SHARDED_SET)
                        .refusal("--shard=0", TestArchive.time(Long.parseLong(first.substring(0, 13)))))
                .contains(first + " is damaged", "The nearest valid time is");
    }

    @Test
    void a_time_just_after_a_cut_is_refused_if_the_next_cut_came_too_late() throws IOException {
        Path last = recorded.file(SHARDED_SET, "/1798671070932-");
        Files.move(last, last.resolveSibling(last.getFileName().toString().replace("1070932", "1090932")));

        assertThat(recorded.at(SHARDED_SET).refusal("--shard=0", TestArchive.time(1_798_671_070_500L)))
                .endsWith("is in a gap of the archive. The nearest valid times are 2026-12-30T22:51:09.937Z and"
                        + " 2026-12-30T22:51:30.932Z");
    }

    @Test
    void of_two_sets_of_one_name_the_user_must_choose() throws IOException {
        Path set = recorded.store().resolve(SET);
        RecordedArchives.copy(set.resolve("archive-0f0f0f0f"), set.resolve("archive-22222222"));

        assertThat(archive.refusal()).contains("Name one as the path", "archive-0f0f0f0f (", "archive-22222222 (");
        recorded.at("/" + SET + "/archive-22222222/").restore();
    }

    @Test
    void a_wrong_path_is_refused() throws IOException {
        assertThat(recorded.at("shop/cach").refusal()).startsWith("the store has no archive at shop/cach");
    }

    @Test
    void a_restore_never_overwrites_data_and_keeps_an_earlier_result_only_if_asked() throws IOException {
        RestoredData data = archive.restore("--time=" + AFTER_GAP);
        String into = "--into=" + data.directory();

        assertThat(archive.run("restore", into).output()).contains("already holds data");
        assertThat(archive.run("restore", into, "--once").output()).startsWith("Restored the data of " + AFTER_GAP);
        Files.delete(data.directory().resolve(RestoreToDisk.MARKER_FILE));
        assertThat(archive.run("restore", into, "--once").output()).contains("already holds data");
    }

    @Test
    void a_corrected_time_replaces_the_download_and_its_record(@TempDir Path into) {
        archive.run("restore", "--into=" + into, "--once", "--id=1", "--time=" + AFTER_GAP);

        String output = archive.run("restore", "--into=" + into, "--once", "--id=2", "--time=" + BEFORE_SEGMENT)
                .output();

        OriginStatus origin = RestoreRecord.parse(output).origin().orElseThrow();
        assertThat(origin.time()).isEqualTo(BEFORE_SEGMENT);
        assertThat(origin.from()).isEqualTo(SET + "/archive-0f0f0f0f");
        assertThat(origin.position()).matches("[0-9a-f]{40}:\\d+");
        assertThat(into.resolve(RestoreToDisk.MARKER_FILE)).hasContent(output);
        String log = "appendonlydir/appendonly.aof.1.incr.aof";
        assertThat(into.resolve(log))
                .hasSameBinaryContentAs(
                        archive.restore("--time=" + BEFORE_SEGMENT).directory().resolve(log));
    }

    @Test
    void a_download_stays_if_the_archive_lacks_the_corrected_time(@TempDir Path into) {
        String record = archive.run("restore", "--into=" + into, "--once", "--id=1", "--time=" + AFTER_GAP)
                .output();

        assertThat(archive.run("restore", "--into=" + into, "--once", "--id=2", "--time=" + Instant.EPOCH)
                        .output())
                .contains("before the beginning");

        assertThat(into.resolve(RestoreToDisk.MARKER_FILE)).hasContent(record);
        assertThat(into.resolve(RestoreToDisk.AOF_DIRECTORY)).isNotEmptyDirectory();
    }

    @Test
    void the_latest_cut_comes_with_a_warning_if_the_shards_were_archived_for_much_longer() throws IOException {
        assertThat(latestOfFirstShard().warning()).isEmpty();
        Path last = recorded.file(SHARDED_SET, "/1798671070932-");
        try (Stream<Path> cuts = Files.list(last.getParent())) {
            for (Path cut : cuts.sorted().skip(1).toList()) {
                Files.delete(cut);
            }
        }
        Path first = recorded.file(SHARDED_SET, "/cuts/");
        Files.move(first, first.resolveSibling(first.getFileName().toString().replace("1065956", "1055956")));

        OriginStatus origin = latestOfFirstShard();

        assertThat(origin.warning()).contains("The last cut of all shards is of " + origin.time());
        assertThat(origin.from()).doesNotContain("shard-0");
    }

    @ParameterizedTest
    @CsvSource({"1798671066934, 1798671070932", "1798671070932, 1798757470932"})
    void offsets_choose_the_latest_cut_if_a_clock_has_put_one_a_day_ahead(long moved, long latest) throws IOException {
        Path cut = recorded.file(SHARDED_SET, "/cuts/179867/" + moved + "-");
        Path tomorrow = Files.createDirectory(cut.resolveSibling("../179875").normalize());
        String rest = cut.getFileName().toString().substring(13);
        Files.move(cut, tomorrow.resolve((moved + 86_400_000) + rest));

        assertThat(latestOfFirstShard().time()).isEqualTo(Instant.ofEpochMilli(latest));
    }

    private OriginStatus latestOfFirstShard() throws IOException {
        Path marker = recorded.at(SHARDED_SET).restore("--shard=0").directory().resolve(RestoreToDisk.MARKER_FILE);
        return RestoreRecord.parse(Files.readString(marker)).origin().orElseThrow();
    }

    @Test
    void a_directory_that_another_restore_is_writing_is_refused(@TempDir Path into) throws IOException {
        try (FileChannel other =
                FileChannel.open(into.resolve("restore.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(other.lock().isValid()).isTrue();

            assertThat(archive.run("restore", "--into=" + into).output())
                    .isEqualTo("another restore is writing to " + into);
        }
        assertThat(archive.run("restore", "--into=" + into).output()).startsWith("Restored the data of ");
    }

    @Test
    void a_file_in_place_of_the_directory_is_refused() throws IOException {
        Path file = recorded.file(SET, "points");

        assertThat(archive.run("restore", "--into=" + file).output())
                .isEqualTo("--into: expected a directory, got the file " + file);
    }
}
