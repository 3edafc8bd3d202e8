package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests standalone replicas whose REPLICAOF commands form a cycle.
final class ReplicaCycleIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void a_replication_cycle_is_broken_and_recovers_after_a_promotion() throws IOException {
        try (Server master = Program.REDIS.start(directory, "master");
                Server a = Program.NODE.start(directory, "a");
                Server b = Program.NODE.start(directory, "b");
                Server c = Program.NODE.start(directory, "c");
                Wire toA = a.wire();
                Wire toC = c.wire()) {
            a.follow(master);
            b.follow(a);
            c.follow(b);
            c.awaitSyncedWith(master);
            toA.callText("CLIENT", "KILL", "TYPE", "master");
            master.awaitInfo("sync_partial_ok", "1");
            a.awaitSyncedWith(master);
            assertThat(a.log()).doesNotContain(" cycle");

            a.follow(c);

            a.awaitLog("refusing a replication cycle");
            a.awaitInfo("master_link_status", "down");
            toC.callText("REPLICAOF", "NO", "ONE");
            toC.callText("SET", "key", "value");
            b.awaitSyncedWith(c);
            assertThat(b.digest()).isEqualTo(c.digest());
            assertThat(master.log()).as("Redis ignores a cycle probe").doesNotContain("generated a reply");
        }
    }
}
