package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `replicaset-durability quorum-fsync`: a write that is only in a replica's memory is not acknowledged.
final class QuorumFsyncIT {
    @Test
    void a_write_waits_for_the_replica_fsync_and_survives_killing_all_nodes(@TempDir Path directory)
            throws IOException {
        try (MemberSet set = MemberSet.start(
                directory, 2, "--replicaset-durability", "quorum-fsync", "--replicaset-quorum-timeout", "60000")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member replica = set.node(1);
            try (Wire writer = set.node(0).client()) {
                assertThat(writer.callText("CONFIG", "SET", "appendfsync", "no"))
                        .endsWith("every write is fsynced");
                replica.process().refuseWrites(true);
                writer.send("SET", "key", "1");
                replica.await("diskError", "File too large");
                replica.await("awaitsDisk", "1");
                assertThat(writer.poll(Duration.ofMillis(100))).isEmpty();

                replica.process().refuseWrites(false);
                assertThat(writer.readText()).isEqualTo("OK");
            }
            String offset = set.node(0).status("offset");
            set.all().forEach(member -> member.process().killAtOnce());

            replica.startAgain();

            assertThat(replica.status("intact")).isEqualTo("1");
            assertThat(replica.status("offset")).isEqualTo(offset);
            assertThat(replica.status("historyEpoch")).isEqualTo("1");
        }
    }
}
