package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StreamDirectoryTest {
    @Test
    void retention_deletes_what_no_later_time_needs_and_abandoned_bases(@TempDir Path directory) throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        String archive = RecordedArchives.SET + "/archive-0f0f0f0f/";
        Path files = recorded.store().resolve(archive);
        Path abandoned =
                Files.writeString(files.resolve("bases/1798671059000-" + "a".repeat(40) + "-1.rdb.partial"), "");
        Path running = Files.writeString(files.resolve("bases/1798671061000-" + "a".repeat(40) + "-1.rdb.partial"), "");
        Path foreign = Files.writeString(files.resolve("log/00000000/.keep"), "");
        StreamDirectory stream = new StreamDirectory(new DirectoryStore(recorded.store()), archive);
        Windows before = stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {}).windows();

        expire(stream, recorded.point(RecordedArchives.SET, "flushed").millis());
        assertThat(stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {}).windows())
                .isEqualTo(before);
        assertThat(abandoned).doesNotExist();

        expire(stream, recorded.point(RecordedArchives.SET, "restarted").millis());
        assertThat(stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {})
                        .windows()
                        .list())
                .containsExactly(before.list().getLast());
        assertThat(files.resolve("bases").toFile().list())
                .hasSize(3)
                .contains(running.getFileName().toString());
        assertThat(files.resolve("flushes")).isEmptyDirectory();
        assertThat(foreign).exists();
    }

    private static void expire(StreamDirectory stream, long floorMillis) throws IOException {
        StreamRetention retention = new StreamRetention(stream);
        retention.delete(retention.plan(
                new StreamListing(stream.timeline(Set.of(), Long.MAX_VALUE, (_, _) -> {}), Set.of()), floorMillis));
    }
}
