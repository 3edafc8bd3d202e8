package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archiver.RestoreTarget.Point;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recorded archive of a replica set, whose restart lost nothing, and the same with the offsets of an empty one.
final class ArchivedLossTest {
    private static final String BEFORE_RESTART = "2026-12-30T22:50:48.893Z";
    private static final String ID_AFTER_RESTART = "73b4ea852d55a072002b5dadc6f5c5f11cb60590";

    private RecordedArchives recorded;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        recorded = RecordedArchives.copyTo(directory);
    }

    @Test
    void a_failover_and_a_restart_that_lost_nothing_cause_no_warning() throws IOException {
        assertThat(warnings(new Point.Latest())).isEmpty();
    }

    @Test
    void an_empty_restart_is_listed_and_only_later_points_warn_of_it() throws IOException {
        lowerOffsetsAfterRestart();

        assertThat(recorded.at(SET).run("list").output()).endsWith("""
                LAST TIME BEFORE A LOSS    LOSS
                2026-12-30T22:50:48.893Z   the set restarted empty or with other data""");
        assertThat(warnings(new Point.Latest()))
                .containsExactly("This point is after a loss: the set restarted empty or with other data. For the data"
                        + " before that, restore to " + BEFORE_RESTART + ".");
        assertThat(warnings(new Point.At(Instant.parse(BEFORE_RESTART)))).isEmpty();
    }

    /// Turns each offset 3xxx into 1xxx.
    private void lowerOffsetsAfterRestart() throws IOException {
        try (Stream<Path> files = Files.walk(recorded.store())) {
            for (Path file : files.filter(each -> each.toString().contains(ID_AFTER_RESTART))
                    .toList()) {
                String name = file.getFileName().toString().replaceAll("-3(\\d{3})(?=[-.])", "-1$1");
                Files.move(file, file.resolveSibling(name));
            }
        }
    }

    private List<String> warnings(Point point) throws IOException {
        ArchiveDirectory path = new ArchiveDirectory(new DirectoryStore(recorded.store()), SET);
        return new RestoreTarget(point, Optional.empty()).plan(path, Set.of()).warnings();
    }
}
