package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.backup.RestoreRecord.Request;
import io.redisreplicaset.operator.backup.TransferResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupFilesTest {
    private static final String PATH = "shop/cache/a.rdb";
    private static final String SHA256_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    @TempDir
    private Path store;

    @TempDir
    private Path disk;

    private BackupFiles archive() {
        return new BackupFiles(new DirectoryStore(store));
    }

    private TransferResult save(String path, long bytes) throws IOException {
        return archive().save(path, new ByteArrayInputStream("abc".getBytes(StandardCharsets.UTF_8)), bytes);
    }

    private String seed() throws IOException {
        return RestoreToDisk.seed(archive(), PATH, Optional.empty(), Request.NONE, disk)
                .text();
    }

    private boolean isDone() throws IOException {
        return RestoreToDisk.kept(disk, Request.NONE).isPresent();
    }

    @Test
    void a_backup_is_stored_with_a_checksum_file_in_sha256sum_format() throws IOException {
        assertThat(save(PATH, 3)).isEqualTo(new TransferResult(3, SHA256_OF_ABC));

        assertThat(store.resolve(PATH + ".sha256")).hasContent(SHA256_OF_ABC + "  a.rdb");
        assertThatThrownBy(() -> archive().requireFree(PATH)).hasMessageContaining("backups are never overwritten");
    }

    @Test
    void a_truncated_snapshot_leaves_no_file() {
        assertThatThrownBy(() -> save(PATH, 4)).hasMessage("the snapshot was truncated after 3 of 4 bytes");

        assertThat(store.resolve("shop/cache")).isEmptyDirectory();
    }

    @Test
    void removing_a_backup_deletes_its_partial_files_and_no_others() throws IOException {
        save(PATH, 3);
        Files.writeString(store.resolve(PATH + ".partial"), "ab");
        Files.writeString(store.resolve(PATH + ".mine"), "ab");

        archive().remove(PATH);

        assertThat(store.resolve("shop/cache").toFile().list()).containsExactly("a.rdb.mine");
        assertThatThrownBy(() -> archive().remove("../other")).hasMessageContaining("expected a path inside");
    }

    @Test
    void a_restore_killed_at_any_point_can_be_repeated() throws IOException {
        save(PATH, 3);
        Files.writeString(disk.resolve("restore.partial"), "something longer");
        Files.writeString(disk.resolve(RestoreToDisk.MARKER_FILE), PATH);
        assertThat(isDone()).isFalse();

        seed();

        assertThat(disk.resolve(RestoreToDisk.SNAPSHOT)).hasContent("abc");
        assertThat(isDone()).isTrue();
    }

    @Test
    void a_corrupt_backup_or_one_without_a_checksum_is_not_restored() throws IOException {
        save(PATH, 3);
        Files.writeString(store.resolve(PATH), "abd");
        assertThatThrownBy(this::seed).hasMessageContaining("is damaged: expected SHA-256 " + SHA256_OF_ABC);

        Files.delete(store.resolve(PATH + ".sha256"));
        assertThatThrownBy(this::seed).hasMessageContaining("never completed");

        assertThat(disk).isEmptyDirectory();
    }

    @Test
    void a_failed_copy_reports_its_source_and_destination() throws IOException {
        save(PATH, 3);

        assertThatThrownBy(() -> archive().fetch(PATH, Optional.empty(), disk))
                .hasMessageStartingWith(PATH + " could not be copied to " + disk);
    }

    @Test
    void a_volume_with_data_is_never_overwritten() throws IOException {
        save(PATH, 3);
        Files.writeString(disk.resolve(RestoreToDisk.SNAPSHOT), "older");

        assertThatThrownBy(this::seed).hasMessageContaining("holds data");

        assertThat(isDone()).isFalse();
        assertThat(disk.resolve(RestoreToDisk.SNAPSHOT)).hasContent("older");
    }
}
