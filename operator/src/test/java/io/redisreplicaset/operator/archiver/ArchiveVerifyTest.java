package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.NumberedArchive.PATH;
import static io.redisreplicaset.operator.archiver.NumberedArchive.flip;
import static io.redisreplicaset.operator.archiver.NumberedArchive.time;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.redisreplicaset.operator.archive.BasePolicy;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.AgeRecipient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `rrs archive verify`. Unless a test says otherwise, the archive has 30 segments, and bases after 0, 10 and 20.
final class ArchiveVerifyTest {
    private Path directory;
    private Path store;
    private NumberedArchive archive;

    @BeforeEach
    void write(@TempDir Path temporary) throws IOException {
        directory = temporary;
        write("plain", AgeKeys.NONE);
    }

    private void write(String name, AgeKeys keys) throws IOException {
        store = directory.resolve(name);
        archive = new NumberedArchive(store, keys);
        for (int i = 0; i < 3; i++) {
            archive.addBase().addSegments(10);
        }
    }

    private TestArchive commands() {
        return TestArchive.at(store, PATH, directory);
    }

    private static String verify(TestArchive commands, int exitCode, String... options) {
        TestArchive.Result result = commands.run("verify", options);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    private String verify(int exitCode, String... options) {
        return verify(commands(), exitCode, options);
    }

    private VerifyReport verifyWhile(WatchedStore.Hook hook, boolean marksDamage) throws IOException {
        return new ArchiveVerifier(ArchiveVerifier.ALL_TIMES, Optional.empty(), marksDamage)
                .verify(archive.watchedBy(hook));
    }

    private static String gap(int after, int before) {
        return "No time after " + time(after) + " and before " + time(before) + " can be restored.";
    }

    @Test
    void the_recorded_archives_are_intact_and_each_window_has_a_line() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);

        assertThat(verify(recorded.at(SET), 0)).isEqualTo("""
            Archive shop/cache/archive-0f0f0f0f

            WINDOW FROM                TO                         BASES   SEGMENTS   CUTS   BYTES   DAMAGED
            2026-12-30T22:50:40.753Z   2026-12-30T22:50:48.893Z   1       11         0      1663    0
            2026-12-30T22:50:59.208Z   2026-12-30T22:51:01.827Z   1       5          0      1103    0

            shop/cache/archive-0f0f0f0f is intact\
            """);
        assertThat(verify(recorded.at(SHARDED_SET), 0)).containsPattern("Z +2 +18 +6 +\\d+ +0\n");
        assertThat(verify(recorded.at(SHARDED_SET), 0, "--shard=1")).containsPattern("Z +1 +9 +6 +\\d+ +0\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "emptied", "swapped", "deleted"})
    void a_bad_segment_is_named_with_the_times_that_a_restore_refuses(String damage) throws IOException {
        Path file = archive.segment(13);
        switch (damage) {
            case "flipped" -> flip(file);
            case "emptied" -> Files.write(file, new byte[0]);
            case "swapped" -> Files.write(file, Files.readAllBytes(archive.segment(12)));
            default -> Files.delete(file);
        }

        assertThat(verify(1))
                .contains(damage.equals("deleted") ? "segment 13 is missing" : file.getFileName() + " is damaged")
                .containsOnlyOnce("No time")
                .contains(gap(12, 20))
                .endsWith(PATH + " is damaged");
        commands().restore("--time=" + time(12));
        assertThat(commands().refusal("--time=" + time(20).minusMillis(1))).contains(time(12) + " and " + time(20));
    }

    @Test
    void a_segment_with_the_right_checksum_and_wrong_offsets_is_damaged() throws IOException {
        archive.addSegment(NumberedArchive.command(1).repeat(2));

        assertThat(verify(1)).contains("expected it to end at offset", "No time after " + time(30) + " can be");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        flipped     | .rdb is damaged: expected the checksum
        longer      | not the size that was written
        deleted     | the store has no
        no checksum | .sha256 is missing or truncated
        garbled     | .sha256 has no checksum
        """)
    void a_bad_base_is_named_and_costs_no_time_while_an_earlier_one_serves(String damage, String problem)
            throws IOException {
        Path base = archive.base(10);
        switch (damage) {
            case "flipped" -> flip(base);
            case "longer" -> Files.write(base, new byte[1], StandardOpenOption.APPEND);
            case "deleted" -> Files.delete(base);
            case "no checksum" -> Files.delete(Path.of(base + ".sha256"));
            default -> Files.writeString(Path.of(base + ".sha256"), "?".repeat(100));
        }

        assertThat(verify(1)).contains(base.getFileName().toString(), problem, "It costs no time.");
    }

    @Test
    void the_oldest_base_costs_the_times_up_to_the_next() throws IOException {
        flip(archive.base(0));

        assertThat(verify(1)).contains("No time before " + time(10) + " can be restored.");
    }

    @Test
    void a_log_that_has_lost_its_beginning_is_not_taken_for_expired() throws IOException {
        Files.delete(archive.segment(1));

        assertThat(verify(1)).contains("the segments that follow", "No time before " + time(10));
    }

    @Test
    void an_archive_without_a_base_fails() throws IOException {
        for (int number : List.of(0, 10, 20)) {
            archive.deleteBase(number);
        }

        assertThat(verify(1)).endsWith("has no time to restore");
    }

    @Test
    void a_range_has_the_files_that_its_times_need_and_no_others() throws IOException {
        flip(archive.segment(5));
        flip(archive.base(0));
        flip(archive.segment(25));
        String[] range = {"--from=" + time(15), "--to=" + time(18)};
        assertThat(verify(0, range)).contains(time(15) + "   " + time(18) + "   1 ");

        flip(archive.segment(11));
        assertThat(verify(1, range)).contains(gap(10, 20)).containsOnlyOnce("No time");
        Files.delete(archive.segment(11));
        assertThat(verify(1, range)).contains("segment 11 is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --from=yesterday            | --from: expected a time with a zone
        --to=1969-01-01T00:00:00Z   | --to: expected 1970-01-01T00:00:00Z or later, got 1969
        --from=2026-06-01T00:00:00Z | has no time to restore
        --shard=0                   | --shard: expected none
        """)
    void bad_input_is_refused(String option, String error) {
        assertThat(verify(1, option)).contains(error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/cache/", "/" + PATH + "//", "PVC backups: " + PATH})
    void a_pasted_path_gives_the_result_of_a_clean_one(String path) {
        assertThat(verify(TestArchive.at(store, path, directory), 0)).isEqualTo(verify(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {".sha256", ".rdb", "000000000001-", "000000000007-"})
    void files_that_are_written_or_expire_meanwhile_are_no_damage(String trigger) throws IOException {
        Files.writeString(archive.base(30), "an RDB whose checksum file is not written yet");

        VerifyReport report = verifyWhile(
                (_, path) -> {
                    synchronized (this) {
                        if (path.contains(trigger) && Files.exists(archive.segment(10))) {
                            archive.deleteBase(0);
                            for (int number = 1; number <= 10; number++) {
                                Files.delete(archive.segment(number));
                            }
                            archive.addSegments(2);
                        }
                    }
                },
                true);

        assertThat(report.verdict()).as("%s", report.lines()).endsWith("is intact");
        assertThat(report.lines()).anyMatch(line -> line.contains("retention is deleting"));
        assertThat(store.resolve(PATH + "/damaged")).doesNotExist();
    }

    @Test
    void among_many_bases_a_range_and_a_gap_end_at_the_nearest() throws IOException {
        for (int i = 0; i < 200; i++) {
            archive.addBase().addSegments(2);
        }
        String[] range = {"--from=" + time(101), "--to=" + time(101)};
        flip(archive.base(98));
        verify(0, range);

        flip(archive.base(100));
        assertThat(verify(1, range)).contains(archive.base(100).getFileName() + " is damaged");
        flip(archive.segment(51));
        assertThat(verify(1)).contains(gap(50, 52));
    }

    @Test
    void an_interrupted_retention_is_no_damage() throws IOException {
        Files.delete(Path.of(archive.base(0) + ".sha256"));
        verify(0);
        Files.delete(archive.base(0));
        verify(0);
    }

    @Test
    void a_segment_that_vanishes_from_the_middle_meanwhile_is_damage() throws IOException {
        VerifyReport report = verifyWhile(
                (_, path) -> {
                    if (archive.segment(13).endsWith(path)) {
                        Files.delete(archive.segment(13));
                    }
                },
                false);

        assertThat(report.lines()).anyMatch(line -> line.startsWith("the store has no") && line.endsWith(gap(12, 20)));
    }

    @Test
    void a_failing_store_is_an_error_and_not_damage() {
        assertThatThrownBy(() -> verifyWhile(
                        (_, path) -> {
                            if (archive.segment(13).endsWith(path)) {
                                throw new IOException("503 SlowDown");
                            }
                        },
                        true))
                .hasMessage("503 SlowDown");
        assertThat(store.resolve(PATH + "/damaged")).doesNotExist();
    }

    @Test
    void damage_is_marked_only_on_request_and_then_makes_a_base_due() throws IOException {
        flip(archive.segment(25));
        StreamDirectory stream = archive.watchedBy((_, _) -> {}).root();

        verify(1);
        assertThat(BasePolicy.isDue(stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {})))
                .isFalse();

        assertThat(verify(1, "--mark-damaged")).contains("now marked as damaged: 1");
        assertThat(BasePolicy.isDue(stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {})))
                .isTrue();
        assertThat(verify(1)).contains("is marked as damaged. No time after " + time(24));
    }

    @Test
    void a_store_that_refuses_the_marks_still_gives_the_report() throws IOException {
        flip(archive.segment(13));

        VerifyReport report = verifyWhile(
                (request, _) -> {
                    if (request == WatchedStore.Request.WRITE) {
                        throw new IOException("403 AccessDenied");
                    }
                },
                true);

        assertThat(String.join("\n", report.lines())).contains(gap(12, 20), "could not be marked: 403 AccessDenied");
    }

    @Test
    void encrypted_files_are_checked_by_checksum_without_a_key_and_by_content_with_it()
            throws IOException, GeneralSecurityException {
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        write("encrypted", new AgeKeys(List.of(new AgeRecipient(pair.getPublic().toString())), List.of()));
        String key = identity("key", pair);

        assertThat(verify(0)).contains("only by checksum: 33", "--identity").endsWith("matches its checksums");
        assertThat(verify(0, key)).doesNotContain("checksum").endsWith("is intact");
        assertThat(verify(1, identity("other", new X25519KeyPairGenerator().generateKeyPair()), "--mark-damaged"))
                .contains(pair.getPublic().toString())
                .endsWith("cannot be restored with these keys");
        assertThat(store.resolve(PATH + "/damaged")).doesNotExist();

        archive.addSegment("");
        verify(0);
        assertThat(verify(1, key)).contains("expected it to end at offset");

        flip(archive.segment(13));
        assertThat(verify(1)).contains(gap(12, 20));
        assertThat(verify(1, key)).contains(gap(12, 20));
    }

    private String identity(String name, KeyPair pair) throws IOException {
        return "--identity=" + Files.writeString(directory.resolve(name), pair.getPrivate() + "\n");
    }

    @Test
    void a_damaged_cut_costs_the_times_until_the_next() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        flip(recorded.file(SHARDED_SET, "/1798671066934-"));

        assertThat(verify(recorded.at(SHARDED_SET), 1))
                .contains("1798671066934-3-1-a7a2baed42e9fac7 is damaged")
                .contains("No time from 2026-12-30T22:51:06.934Z until the cut of 2026-12-30T22:51:07.948Z");
    }

    @Test
    void a_shard_that_has_lost_its_last_segments_is_found_by_the_cuts() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        for (int number = 6; number <= 9; number++) {
            Files.delete(recorded.file(SHARDED_SET, "shard-1/log/00000000/00000000000" + number));
        }

        assertThat(verify(recorded.at(SHARDED_SET), 1))
                .contains("shard-1/ lacks a base or segments", "No time after 2026-12-30T22:51:08.095Z");
        verify(recorded.at(SHARDED_SET), 0, "--shard=0");
        assertThat(verify(recorded.at(SHARDED_SET), 1, "--shard=2")).contains("expected one of [0, 1]");
    }
}
