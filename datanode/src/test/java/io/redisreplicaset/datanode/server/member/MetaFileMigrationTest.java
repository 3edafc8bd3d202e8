package io.redisreplicaset.datanode.server.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.redisreplicaset.datanode.membership.CleanShutdown;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.NodeMetaSlots;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.persistence.disk.FaultyVolume;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The migration of `node.meta` from format 1.
final class MetaFileMigrationTest {
    /// Written by commit 3b9a05b0.
    private static final String FORMAT_1 = """
            format=1
            set-id=48f1c453-54e5-4086-a84a-1f373cfd38f0
            node-id=ac3336a76bdf5f3007786ed075abf28582340f64
            promised-epoch=2
            promised-to=local-16995-872057b6
            upstream=2 127.0.0.1 17411
            clean-shutdown=2 3375cd9271a5f232d350ae778aa3877fb43c04c9 1296
            checksum=fc45564c
            """;

    private static final NodeMeta META = new NodeMeta(
            "48f1c453-54e5-4086-a84a-1f373cfd38f0",
            "ac3336a76bdf5f3007786ed075abf28582340f64",
            2,
            "local-16995-872057b6",
            Optional.of(new CleanShutdown(2, new ReplicationId("3375cd9271a5f232d350ae778aa3877fb43c04c9"), 1296)),
            Optional.of(new Upstream(2, "127.0.0.1", 17411)));

    @TempDir
    Path directory = Path.of("");

    private Path file;
    private FileChannel lock;

    @BeforeEach
    void writeFormat1() throws IOException {
        file = Files.writeString(directory.resolve("node.meta"), FORMAT_1);
        lock = FileChannel.open(Files.createFile(directory.resolve("node.lock")));
    }

    @AfterEach
    void unlock() throws IOException {
        lock.close();
    }

    @Test
    void migration_keeps_every_field_and_allows_later_writes() throws IOException {
        NodeMeta next = new NodeMeta(META.setId(), META.nodeId(), 3, "operator", Optional.empty(), Optional.empty());

        MetaFile migrated = open(volume());

        assertThat(migrated.persisted()).contains(META);
        assertThat(migrated.damage()).isEmpty();
        assertThat(file).hasSize(NodeMetaSlots.FILE_BYTES);
        migrated.write(next);
        assertThat(open(volume()).persisted()).contains(next);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, NodeMetaSlots.FILE_BYTES / 2 + 20})
    void the_promised_epoch_survives_corruption_of_either_metadata_copy_after_migration(int position)
            throws IOException {
        open(volume());
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;

        assertThat(NodeMetaSlots.read(bytes).newest().map(NodeMeta::promisedEpoch))
                .contains(META.promisedEpoch());
    }

    @Test
    void a_power_failure_at_any_migration_step_loses_no_metadata() throws IOException {
        FaultyVolume volume = volume();
        Set<Map<Path, String>> outcomes = new HashSet<>();
        volume.refuses = _ -> {
            outcomes.addAll(volume.crashStates());
            return false;
        };
        open(volume);
        outcomes.addAll(volume.crashStates());

        assertThat(outcomes).map(files -> files.get(file)).containsOnly(FORMAT_1, Files.readString(file, ISO_8859_1));
        for (Map<Path, String> files : outcomes) {
            for (Map.Entry<Path, String> left : files.entrySet()) {
                Files.writeString(left.getKey(), left.getValue(), ISO_8859_1);
            }
            assertThat(open(volume()).persisted()).contains(META);
        }
    }

    @Test
    void a_disk_error_at_any_migration_step_is_reported_with_the_file_name_and_loses_no_metadata() throws IOException {
        AtomicInteger steps = new AtomicInteger();
        FaultyVolume counting = volume();
        counting.refuses = _ -> steps.incrementAndGet() < 0;
        open(counting);
        assertThat(steps).hasPositiveValue();

        for (int step = 1; step <= steps.get(); step++) {
            Files.writeString(file, FORMAT_1);
            AtomicInteger untilFailure = new AtomicInteger(step);
            FaultyVolume failing = volume();
            failing.refuses = _ -> untilFailure.decrementAndGet() == 0;

            assertThatIOException().isThrownBy(() -> open(failing)).withMessageContaining(file.toString());
            assertThat(open(volume()).persisted()).contains(META);
        }
    }

    @Test
    void a_full_disk_leaves_the_old_file_and_reports_the_space_needed() throws IOException {
        FaultyVolume full = volume();
        full.refuses = "write"::equals;

        assertThatIOException()
                .isThrownBy(() -> open(full))
                .withMessage("can't migrate %s to format 2, which needs 8192 bytes: No space left on device", file);
        assertThat(file).hasContent(FORMAT_1);
        assertThat(directory.resolve("node.meta.new")).doesNotExist();
    }

    @Test
    void a_truncated_or_altered_file_is_refused_and_left_unchanged() throws IOException {
        for (int position = 0; position < FORMAT_1.length(); position++) {
            assertRefused(FORMAT_1.substring(0, position));
            assertRefused(FORMAT_1.substring(0, position) + '#' + FORMAT_1.substring(position + 1));
        }
    }

    @ParameterizedTest
    @MethodSource("resavedFiles")
    void a_file_reformatted_by_an_editor_migrates_with_every_field(String resaved) throws IOException {
        Files.writeString(file, resaved);

        assertThat(open(volume()).persisted()).contains(META);
    }

    static Stream<Named<String>> resavedFiles() {
        return Stream.of(
                Named.of("CRLF", FORMAT_1.replace("\n", "\r\n")),
                Named.of("byte order mark", "\uFEFF" + FORMAT_1),
                Named.of("padded to the size of format 2", padded(FORMAT_1)));
    }

    @Test
    void a_corrupt_format_1_file_padded_to_format_2_size_is_rejected() throws IOException {
        assertRefused(padded(FORMAT_1.replace("epoch=2", "epoch=1")));
    }

    @Test
    void a_format_2_file_with_a_corrupt_version_is_not_migrated() throws IOException {
        open(volume());
        Files.writeString(file, Files.readString(file).replaceFirst("format=2", "format=1"));

        assertThat(open(volume()).persisted().map(NodeMeta::promisedEpoch)).contains(META.promisedEpoch());
    }

    private static String padded(String text) {
        return text + "\0".repeat(NodeMetaSlots.FILE_BYTES - text.length());
    }

    private void assertRefused(String damaged) throws IOException {
        Files.writeString(file, damaged);

        assertThatIOException().isThrownBy(() -> open(volume())).withMessageStartingWith(file + ": node.meta line ");
        assertThat(Files.readString(file)).isEqualTo(damaged);
    }

    private FaultyVolume volume() throws IOException {
        FaultyVolume volume = new FaultyVolume();
        volume.allowsOverwrites = true;
        volume.adopt(directory);
        return volume;
    }

    private MetaFile open(Volume volume) throws IOException {
        return MetaFile.read(volume, directory, lock);
    }
}
