package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.NumberedArchive.time;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `rrs archive verify` on the recorded sharded set, to which the tests add the cuts of an idle set.
final class VerifyCutsTest {
    private ArchiveDirectory archive;
    private Path directory;
    private TestArchive commands;
    private final List<Cut> cuts = new ArrayList<>();

    @BeforeEach
    void copy(@TempDir Path temporary) throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(temporary);
        archive = new ArchiveDirectory(new DirectoryStore(recorded.store()), SHARDED_SET + "/archive-1e1e1e1e");
        directory = recorded.store().resolve(archive.path());
        commands = recorded.at(SHARDED_SET);
        archive.forEachCut(cuts::add);
    }

    private Cut addIdleCut(Duration later) throws IOException {
        Cut last = cuts.getLast();
        Map<Integer, StreamPosition> positions = archive.positions(last);
        Cut cut = Cut.of(last.millis() + later.toMillis(), positions, Duration.ofSeconds(1))
                .idleSince(last.millis());
        Files.createDirectories(file(cut).getParent());
        Files.write(file(cut), Cut.content(positions));
        cuts.add(cut);
        return cut;
    }

    private Path file(Cut cut) {
        return directory.resolve(cut.path());
    }

    private static Instant timeOf(Cut cut) {
        return Instant.ofEpochMilli(cut.millis());
    }

    private String verify(int exitCode, String... options) {
        TestArchive.Result result = commands.run("verify", options);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    @Test
    void the_times_after_the_last_segment_of_an_idle_shard_are_verified() throws IOException {
        Instant time = timeOf(addIdleCut(Duration.ofHours(3))).minusSeconds(600);
        commands.restore("--shard=0", "--time=" + time);

        assertThat(verify(0, "--from=" + time)).containsPattern(time + " +\\S+ +2 ");
    }

    @Test
    void a_range_includes_the_cut_that_stands_for_its_beginning_however_old_it_is() throws IOException {
        Cut standing = cuts.getLast();
        Instant time = timeOf(addIdleCut(Duration.ofHours(3))).minusSeconds(600);
        NumberedArchive.flip(file(standing));

        assertThat(verify(1, "--from=" + time)).contains(standing.path() + " is damaged");
    }

    @Test
    void cuts_that_the_index_knows_are_missing_unless_they_were_the_oldest() throws IOException {
        Cut before = addIdleCut(Duration.ofMinutes(10));
        Cut middle = addIdleCut(Duration.ofMinutes(10));
        Cut after = addIdleCut(Duration.ofMinutes(10));
        Cut last = addIdleCut(Duration.ofMinutes(10));
        CutTimeline timeline = new CutTimeline();
        cuts.forEach(timeline::add);
        new IndexDirectory(archive).write(new ArchiveIndex(Map.of(), timeline.stretches()));

        Files.delete(file(cuts.getFirst()));
        verify(0);

        Files.delete(file(middle));
        Files.delete(file(last));
        assertThat(verify(1))
                .contains("lacks cuts", "No time after " + timeOf(before) + " and before " + timeOf(after) + " can")
                .contains("No time after " + timeOf(after) + " can");
        verify(0, "--to=" + timeOf(before));
    }
}
