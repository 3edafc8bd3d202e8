package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that hash field TTLs survive replication and a restart.
final class FieldTimesIT {
    private static final String[] TIMES = {"HPEXPIRETIME", "h", "FIELDS", "3", "a", "b", "c"};

    @TempDir
    Path directory = Path.of("");

    private static String times(Server server) {
        try (Wire wire = server.wire()) {
            return wire.say(TIMES);
        }
    }

    @Test
    void a_replica_has_all_times_whether_they_come_with_the_copy_or_later() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            toMaster.say("HSETEX", "h", "EX", "1000", "FIELDS", "2", "a", "1", "b", "2");
            replica.follow(master);
            replica.awaitSyncedWith(master);
            toMaster.say("HSETEX", "h", "PX", "2000000", "FIELDS", "1", "c", "3");
            toMaster.say("HPERSIST", "h", "FIELDS", "1", "b");
            toMaster.say("HSETEX", "gone", "PX", "1", "FIELDS", "1", "a", "1");
            master.awaitInfo("expired_subkeys", "1");
            replica.awaitSyncedWith(master);

            assertThat(times(replica)).isEqualTo(times(master));
            assertThat(replica.digest()).isEqualTo(master.digest());
            assertThat(toReplica.say("EXISTS", "gone")).isEqualTo(toReplica.say("EXISTS", "none"));
        }
    }

    @Test
    void a_node_that_starts_again_has_all_times() throws IOException {
        String before;
        String digest;
        try (Server node = Program.NODE.start(directory, "node");
                Wire wire = node.wire()) {
            wire.say("HSETEX", "h", "EX", "1000", "FIELDS", "2", "a", "1", "b", "2");
            wire.say("HSET", "h", "c", "3");
            before = times(node);
            digest = node.digest();
            node.shutDown();
        }
        try (Server node = Program.NODE.start(directory, "node")) {
            assertThat(times(node)).isEqualTo(before);
            assertThat(node.digest()).isEqualTo(digest);
        }
    }

    @Test
    void a_replica_that_does_not_know_such_fields_is_told_so_and_comes_back_when_there_are_none() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.REDIS.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            toMaster.say("HSET", "h", "a", "1");
            replica.follow(master);
            replica.awaitSyncedWith(master);

            toMaster.say("HSETEX", "h", "EX", "1000", "FIELDS", "1", "b", "2");
            replica.awaitLog("NOMASTERLINK The data has hash fields with TTLs");
            assertThat(toReplica.say("HGET", "h", "a")).isEqualTo(toMaster.say("HGET", "h", "a"));

            toMaster.say("HPERSIST", "h", "FIELDS", "1", "b");
            replica.awaitSyncedWith(master);
            assertThat(replica.digest()).isEqualTo(master.digest());
        }
    }
}
