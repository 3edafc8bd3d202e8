package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `replica-ignore-disk-write-errors` on a standalone replica.
final class ReplicaDiskErrorsIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void a_replica_that_cannot_save_stops_applying_writes_unless_configured_to_ignore_disk_errors() throws IOException {
        try (Server master = Program.REDIS.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica", "--repl-diskless-load", "swapdb");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            Path obstacle = Files.createDirectory(directory.resolve("replica/dump.rdb"));
            toReplica.callText("CONFIG", "SET", "save", "3600 1", "replica-ignore-disk-write-errors", "yes");
            toReplica.callText("BGSAVE");
            replica.awaitInfo("rdb_last_bgsave_status", "err");
            toMaster.callText("INCR", "count");
            replica.awaitSyncedWith(master);

            toReplica.callText("CONFIG", "SET", "replica-ignore-disk-write-errors", "no");
            toMaster.callText("INCR", "count");

            assertThat(toMaster.callText("WAIT", "1", "200")).isEqualTo("0");
            replica.awaitLog("Pausing replication from MASTER");
            assertThat(toReplica.callText("GET", "count")).isEqualTo("1");
            toMaster.callText("CONFIG", "SET", "min-replicas-to-write", "1", "min-replicas-max-lag", "2");
            master.awaitInfo("min_slaves_good_slaves", "0");
            Files.delete(obstacle);
            toReplica.callText("BGSAVE", "SCHEDULE");
            replica.awaitSyncedWith(master);
            assertThat(toReplica.callText("GET", "count")).isEqualTo("2");
        }
    }
}
