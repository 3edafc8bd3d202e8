package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.NumberedArchive.PATH;
import static io.redisreplicaset.operator.archiver.NumberedArchive.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.transfer.AgeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The losses that `rrs archive verify` can see only by the index. The archive has 30 segments, and bases after 0, 10
/// and 20.
final class VerifyAgainstIndexTest {
    private NumberedArchive archive;
    private TestArchive commands;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        archive = new NumberedArchive(directory.resolve("store"), AgeKeys.NONE);
        commands = TestArchive.at(directory.resolve("store"), PATH, directory);
        for (int i = 0; i < 3; i++) {
            archive.addBase().addSegments(10);
        }
        ArchiveDirectory files = archive.watchedBy((_, _) -> {});
        var entry = new ArchiveIndex.Entry(
                files.root().timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {}).outline(), Set.of(), List.of());
        new IndexDirectory(files).write(new ArchiveIndex(Map.of(0, entry), List.of()));
    }

    private String verify(int exitCode, String... options) {
        TestArchive.Result result = commands.run("verify", options);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    private void deleteSegments(int first, int last) throws IOException {
        for (int number = first; number <= last; number++) {
            Files.delete(archive.segment(number));
        }
    }

    @Test
    void the_last_segments_are_missed() throws IOException {
        deleteSegments(25, 30);

        assertThat(verify(1)).contains("segments 25 to 30 are missing", "No time after " + time(24) + " can");
        verify(0, "--to=" + time(23));
    }

    @Test
    void a_base_that_is_gone_with_all_its_files_is_missed_if_a_time_needs_it() throws IOException {
        archive.deleteBase(20);
        verify(0);

        deleteSegments(15, 15);
        assertThat(verify(1)).contains(archive.base(20).getFileName() + ". No time after " + time(14));
    }

    @Test
    void what_has_expired_or_was_written_since_the_index_is_no_damage() throws IOException {
        archive.addSegments(5).deleteBase(0);
        verify(0);

        deleteSegments(1, 9);
        verify(0);
    }
}
