package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.sharding.ShardRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConsistentCutTest {
    private static final String PATH = "shop/a.manifest";
    private static final String OWNERS = "0-99:0:3.0:0.0.0.0,100-16383:2:3.0:0.0.0.0";

    @TempDir
    private Path store;

    @TempDir
    private Path disk;

    private final List<String> calls = new ArrayList<>();
    private final FakeShard first = new FakeShard(0);
    private final FakeShard second = new FakeShard(2);
    private long nanos;

    private final class FakeShard implements CutShard {
        final int index;
        String owners = OWNERS;
        Optional<String> unprepared = Optional.empty();
        Optional<String> unconfirmed = Optional.empty();
        int voidPauses;
        int missingBytes;

        FakeShard(int index) {
            this.index = index;
        }

        @Override
        public Optional<String> prepare() {
            return unprepared;
        }

        @Override
        public ShardRecord hold() {
            calls.add("hold" + index);
            return ShardRecord.parse(index + " 3 1 0 " + owners + " - - -");
        }

        @Override
        public void beginSnapshot() {
            calls.add("snapshot" + index);
        }

        @Override
        public void release() throws IOException {
            calls.add("release" + index);
            if (voidPauses-- > 0) {
                throw new CutShard.TryAgain("the pause ran out");
            }
        }

        @Override
        public Optional<String> confirm() {
            return unconfirmed;
        }

        @Override
        public TransferResult saveTo(BackupFiles backups, String path) throws IOException {
            calls.add("save" + index);
            byte[] rdb = ("rdb" + index).getBytes(StandardCharsets.UTF_8);
            return backups.save(path, new ByteArrayInputStream(rdb), (long) rdb.length + missingBytes);
        }

        @Override
        public void close() {
            calls.add("close" + index);
        }
    }

    private BackupFiles archive() {
        return new BackupFiles(new DirectoryStore(store));
    }

    private TransferResult save() throws IOException, InterruptedException {
        return new ConsistentCut(
                        List.of(() -> first, () -> second), Runnable::run, () -> nanos, time -> nanos += time.toNanos())
                .saveTo(archive(), PATH);
    }

    private String restore(int shard) throws IOException {
        return RestoreToDisk.seedShard(archive(), PATH, Optional.empty(), shard, RestoreRecord.Request.NONE, disk)
                .text();
    }

    private void assertFailsWithoutFiles(String message) {
        assertThatThrownBy(this::save).hasMessageContaining(message);
        assertThat(store).isEmptyDirectory();
    }

    @Test
    void shard_snapshots_start_while_all_masters_are_paused_and_are_retaken_if_a_pause_expires() throws Exception {
        second.voidPauses = 1;

        TransferResult result = save();

        String cut = "hold0 hold2 snapshot0 snapshot2 release0 release2 ";
        assertThat(String.join(" ", calls)).isEqualTo(cut + "close0 close2 " + cut + "save0 save2 close0 close2");
        assertThat(result.bytes()).isEqualTo(8);
        assertThat(archive().manifest(PATH, Optional.of(result.sha256())).text())
                .matches("rrs-backup 1\nshard 0 a.0.rdb 4 \\w{64} 0-99\nshard 2 a.1.rdb 4 \\w{64} 100-16383\n");
    }

    @Test
    void a_backup_fails_after_five_expired_write_pauses() {
        second.voidPauses = ConsistentCut.MAX_CUTS;
        assertFailsWithoutFiles("no consistent cut in 5 tries: the pause ran out");
    }

    @Test
    void no_master_is_paused_while_any_shard_is_not_ready() {
        second.unprepared = Optional.of("a migration is running");
        assertFailsWithoutFiles("gave up after 300 s: a migration is running");
        assertThat(calls).containsExactly("close0", "close2");
    }

    @Test
    void a_possibly_deposed_master_fails_the_backup_attempt() {
        second.unconfirmed = Optional.of("no majority");
        assertFailsWithoutFiles("no majority");
    }

    @Test
    void a_backup_fails_if_shards_disagree_on_slot_ownership_or_a_slot_owner_is_missing() {
        second.owners = "0-98:0:3.0:0.0.0.0,99-16383:2:3.0:0.0.0.0";
        assertFailsWithoutFiles("disagree");
        second.owners = "0-100:0:3.0:0.0.0.0,101-16383:2:3.0:0.0.0.0";
        assertFailsWithoutFiles("disagree");
        second.owners = "0-99:1:3.0:0.0.0.0,100-16383:2:3.0:0.0.0.0";
        assertFailsWithoutFiles("lacks the shards [1]");
    }

    @Test
    void a_failed_upload_leaves_no_manifest_and_its_files_can_be_removed() throws IOException {
        second.missingBytes = 1;
        assertThatThrownBy(this::save).hasMessageContaining("truncated");
        assertThatThrownBy(() -> restore(0)).hasMessageContaining("never completed");
        Files.writeString(store.resolve("shop/a.1.rdb.partial"), "left by a killed Job");

        archive().remove(PATH);

        assertThat(store.resolve("shop")).isEmptyDirectory();
    }

    @Test
    void a_shard_restores_its_own_rdb_file_or_starts_empty_if_the_manifest_does_not_list_it() throws Exception {
        save();

        assertThat(restore(1)).contains("has no shard 1");
        assertThat(disk.resolve(RestoreToDisk.SNAPSHOT)).doesNotExist();
        restore(2);
        assertThat(disk.resolve(RestoreToDisk.SNAPSHOT)).hasContent("rdb2");
    }

    @Test
    void a_missing_or_damaged_file_or_manifest_restores_nothing() throws Exception {
        save();
        Files.delete(store.resolve("shop/a.0.rdb"));
        Files.writeString(store.resolve("shop/a.1.rdb"), "rdb0");
        assertThatThrownBy(() -> restore(0)).hasMessage("the store has no shop/a.0.rdb");
        assertThatThrownBy(() -> restore(2)).hasMessageStartingWith("shop/a.1.rdb is damaged");

        String shortened = Files.readString(store.resolve(PATH)).replaceFirst("shard 2.*\n", "");
        Files.writeString(store.resolve(PATH), shortened);
        assertThatThrownBy(() -> restore(2)).hasMessageStartingWith(PATH + " is damaged");
        assertThatThrownBy(() -> BackupManifest.parse(shortened)).hasMessageContaining("each slot in exactly one");
        assertThat(disk).isEmptyDirectory();
    }
}
