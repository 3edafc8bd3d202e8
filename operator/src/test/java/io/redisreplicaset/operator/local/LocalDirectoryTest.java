package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalDirectoryTest {
    @TempDir
    private Path parent;

    @Test
    void an_unused_directory_is_new() throws Exception {
        assertThat(isNew()).isTrue();
    }

    @Test
    void empty_disks_that_are_mounted_for_the_nodes_leave_it_new() throws Exception {
        Files.createDirectories(disk().resolve("lost+found"));

        assertThat(isNew()).isTrue();
    }

    @Test
    void a_disk_that_holds_a_nodes_files_does_not() throws Exception {
        Files.createDirectories(disk());
        Files.writeString(disk().resolve("node.state"), "epoch 3");

        assertThat(isNew()).isFalse();
    }

    private Path disk() {
        return parent.resolve("cache").resolve("cache-0");
    }

    private boolean isNew() throws LocalRunException, IOException {
        try (LocalDirectory directory = LocalDirectory.open(parent, "cache")) {
            return directory.isNew();
        }
    }
}
