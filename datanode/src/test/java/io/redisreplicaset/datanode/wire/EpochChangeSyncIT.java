package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// New epochs cost no full sync, for a Redis replica and for a member, even one that restarts from an old RDB.
final class EpochChangeSyncIT {
    @Test
    void voter_changes_and_promotions_cause_no_extra_full_sync(@TempDir Path directory) throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2);
                Server redis = Program.REDIS.start(directory, "redis")) {
            Member master = set.node(0);
            Member replica = set.node(1);
            List<String> voters = set.voters();
            changeVoters(master, 1, List.of(master.nodeId()));
            run(master.process(), "DEBUG", "POPULATE", "1000", "key", "100");
            run(master.process(), "CONFIG", "SET", "rdb-key-save-delay", "1000");
            replica.follow(1, master);
            redis.follow(master.process());
            master.process().awaitInfo("sync_full", "2");
            replica.process().signal("STOP");
            redis.signal("STOP");

            changeVoters(master, 2, voters);
            replica.process().signal("CONT");
            redis.signal("CONT");

            master.await("committedEpoch", "2");
            redis.awaitSyncedWith(master.process());
            assertThat(master.process().info("sync_full")).isEqualTo("2");
            assertThat(master.process().info("sync_partial_ok")).isEqualTo("0");

            run(replica.process(), "SAVE");
            redis.signal("STOP");
            for (int epoch = 3; epoch <= 4; epoch++) {
                Server next = set.node(epoch % 2).process();
                set.elect(epoch, epoch % 2);
                run(next, "SET", "epoch:" + epoch, "value");
                set.node(1 - epoch % 2).process().awaitSyncedWith(next);
            }
            redis.signal("CONT");

            redis.awaitSyncedWith(master.process());
            replica.process().killAtOnce();
            replica.startAgain();
            replica.process().awaitSyncedWith(master.process());
            assertThat(List.of(redis.digest(), replica.process().digest()))
                    .containsOnly(master.process().digest());
            assertThat(master.process().info("sync_full")).isEqualTo("2");
        }
    }

    private static void changeVoters(Member master, long epoch, List<String> voters) {
        master.fence(epoch, MemberSet.COORDINATOR);
        master.promote(epoch, MemberSet.COORDINATOR, voters.size(), voters);
    }

    private static void run(Server server, String... command) {
        try (Wire client = server.wire()) {
            assertThat(client.callText(command)).isEqualTo("OK");
        }
    }
}
