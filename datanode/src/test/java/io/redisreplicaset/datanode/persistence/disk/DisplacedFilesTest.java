package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DisplacedFilesTest {
    private static final int BASE_BYTES = 1 << 20;

    private final Path directory;
    private final Path aof;
    private final Path manifest;
    private final DisplacedFiles files;

    DisplacedFilesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        aof = Files.createDirectory(directory.resolve("appendonlydir"));
        manifest = Files.writeString(aof.resolve("a.manifest"), "file base seq 1 type b\nfile incr seq 1 type i\n");
        Files.write(aof.resolve("base"), new byte[BASE_BYTES]);
        Files.writeString(aof.resolve("incr"), "commands");
        files = new DisplacedFiles(new SystemVolume(Runnable::run), directory);
    }

    private long usedBytes() {
        return new DirectoryUsage().measure(directory, aof).otherBytes();
    }

    @Test
    void a_kept_aof_outlives_its_original_and_counts_once_as_used_space() throws IOException {
        DisplacedFiles.Copy copy = files.keepAof(manifest, 3, 150);
        assertThat(files.keepAof(manifest, 3, 150)).isEqualTo(copy);
        assertThat(usedBytes() / BASE_BYTES).isOne();

        Files.delete(aof.resolve("base"));

        assertThat(files.list()).containsExactly(new DisplacedFiles.Copy("displaced-3-150.aof", 3, 150));
        assertThat(directory.resolve(copy.name()).toFile().list())
                .containsExactlyInAnyOrder("a.manifest", "base", "incr");
        assertThat(usedBytes() / BASE_BYTES).isOne();

        files.remove(copy);

        assertThat(directory.toFile().list()).containsExactly("appendonlydir");
        assertThat(aof.resolve("incr")).hasContent("commands");
    }

    @Test
    void a_kept_snapshot_survives_a_power_loss() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path snapshot = Files.writeString(data.resolve("dump.rdb"), "saved");
        FaultyVolume volume = new FaultyVolume();
        volume.adopt(data);

        DisplacedFiles.Copy copy = new DisplacedFiles(volume, data).keepSnapshot(snapshot, 3, 150);

        assertThat(volume.crashStates()).containsExactly(Map.of(snapshot, "saved", data.resolve(copy.name()), "saved"));
    }

    @Test
    void what_a_failing_disk_leaves_of_an_aof_is_no_copy_and_is_removed_later() throws IOException {
        FaultyVolume volume = new FaultyVolume();
        DisplacedFiles failing = new DisplacedFiles(volume, directory);
        volume.refuses = Set.of("link", "removeDirectory")::contains;

        assertThatIOException().isThrownBy(() -> failing.keepAof(manifest, 3, 150));

        assertThat(failing.list()).isEmpty();
        assertThat(directory.resolve("temp-displaced.aof")).isEmptyDirectory();

        files.removeUnfinished();

        assertThat(directory.toFile().list()).containsExactly("appendonlydir");
    }

    @Test
    void a_clean_up_on_another_thread_leaves_an_aof_alone_while_it_is_being_kept() throws Exception {
        FutureTask<Void> cleanUp = new FutureTask<>(() -> {
            files.removeUnfinished();
            return null;
        });
        Thread other = new Thread(cleanUp);
        FaultyVolume volume = new FaultyVolume();
        volume.adopt(aof);
        volume.refuses = operation -> {
            if (operation.equals("link") && other.getState() == Thread.State.NEW) {
                other.start();
                while (other.getState() == Thread.State.RUNNABLE) {
                    Thread.onSpinWait();
                }
            }
            return false;
        };

        DisplacedFiles.Copy copy = new DisplacedFiles(volume, directory).keepAofWithoutPosition(manifest);

        cleanUp.get();
        assertThat(directory.resolve(copy.name()).toFile().list())
                .containsExactlyInAnyOrder("a.manifest", "base", "incr");
    }

    @Test
    void an_incomplete_aof_leaves_no_copy() throws IOException {
        Files.delete(aof.resolve("incr"));

        assertThatIOException().isThrownBy(() -> files.keepAof(manifest, 3, 150));

        assertThat(directory.toFile().list()).containsExactly("appendonlydir");
    }
}
