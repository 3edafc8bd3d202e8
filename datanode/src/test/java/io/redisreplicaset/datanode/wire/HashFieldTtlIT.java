package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that hash field TTLs survive replication and a restart.
final class HashFieldTtlIT {
    private static final String[] TIMES = {"HPEXPIRETIME", "h", "FIELDS", "3", "a", "b", "c"};

    @TempDir
    Path directory = Path.of("");

    private static String times(Server server) {
        try (Wire wire = server.wire()) {
            return wire.callText(TIMES);
        }
    }

    @Test
    void a_replica_gets_ttls_from_the_full_sync_and_from_the_stream() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            toMaster.callText("HSETEX", "h", "EX", "1000", "FIELDS", "2", "a", "1", "b", "2");
            replica.follow(master);
            replica.awaitSyncedWith(master);
            toMaster.callText("HSETEX", "h", "PX", "2000000", "FIELDS", "1", "c", "3");
            toMaster.callText("HPERSIST", "h", "FIELDS", "1", "b");
            toMaster.callText("HSETEX", "gone", "PX", "1", "FIELDS", "1", "a", "1");
            master.awaitInfo("expired_subkeys", "1");
            replica.awaitSyncedWith(master);

            assertThat(times(replica)).isEqualTo(times(master));
            assertThat(replica.digest()).isEqualTo(master.digest());
            assertThat(toReplica.callText("EXISTS", "gone")).isEqualTo(toReplica.callText("EXISTS", "none"));
        }
    }

    @Test
    void a_restarted_node_keeps_all_ttls() throws IOException {
        String before;
        String digest;
        try (Server node = Program.NODE.start(directory, "node");
                Wire wire = node.wire()) {
            wire.callText("HSETEX", "h", "EX", "1000", "FIELDS", "2", "a", "1", "b", "2");
            wire.callText("HSET", "h", "c", "3");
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
    void a_replica_without_hash_field_ttl_support_can_sync_only_while_no_field_has_a_ttl() throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.REDIS.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            toMaster.callText("HSET", "h", "a", "1");
            replica.follow(master);
            replica.awaitSyncedWith(master);

            toMaster.callText("HSETEX", "h", "EX", "1000", "FIELDS", "1", "b", "2");
            replica.awaitLog("NOMASTERLINK The data has hash fields with TTLs");
            assertThat(toReplica.callText("HGET", "h", "a")).isEqualTo(toMaster.callText("HGET", "h", "a"));

            toMaster.callText("HPERSIST", "h", "FIELDS", "1", "b");
            replica.awaitSyncedWith(master);
            assertThat(replica.digest()).isEqualTo(master.digest());
        }
    }
}
