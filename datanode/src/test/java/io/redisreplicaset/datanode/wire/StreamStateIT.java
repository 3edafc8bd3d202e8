package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Released entries and idempotent IDs, which the formats of Redis 7.0 lack, survive every path that data takes.
final class StreamStateIT {
    private static final List<String> WRITES = """
            XADD s# 9000000000000 f v
            XGROUP CREATE s# g 0
            XNACK s# g FAIL IDS 1 9000000000000 RETRYCOUNT 3 FORCE
            XCFGSET s# IDMP-DURATION 500 IDMP-MAXSIZE 7
            XADD s# IDMP p a * f v
            XADD s# IDMP p a * f v
            XDEL s# 9000000000000-1
            """.lines().toList();

    @TempDir
    Path directory = Path.of("");

    private final MixedWrites writes = new MixedWrites();

    private static void assertHasState(Server server, String... keys) {
        try (Wire client = server.wire()) {
            for (String key : keys) {
                assertThat(client.callText("XADD", key, "IDMP", "p", "a", "*", "f", "v"))
                        .contains("9000000000000-1");
                assertThat(client.callText("XINFO", "STREAM", key, "FULL"))
                        .containsPattern("duration\\W+500\\W+idmp-maxsize\\W+7\\W.*nacked-count\\W+1\\W");
            }
        }
    }

    @Test
    void stream_state_survives_full_sync_failover_and_restart_with_a_redis_7_replica() throws IOException {
        String[] commandsOnly = {"--appendonly", "yes", "--aof-use-rdb-preamble", "no"};
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica", commandsOnly);
                Server redis = Program.REDIS.start(directory, "redis");
                var client = master.client();
                var promoter = replica.client()) {
            writes.write(master, 1, WRITES);
            replica.follow(master);
            redis.follow(master);
            replica.awaitSyncedWith(master);
            redis.awaitSyncedWith(master);
            replica.awaitInfo("aof_rewrite_scheduled", "0");
            replica.awaitInfo("aof_rewrite_in_progress", "0");
            promoter.bgrewriteaof();
            replica.awaitInfo("aof_rewrite_in_progress", "0");

            writes.write(master, 1, WRITES);
            client.restore("restored", 0, client.dump("s0"));
            replica.awaitSyncedWith(master);
            redis.awaitSyncedWith(master);
            assertThat(redis.digest()).isEqualTo(master.digest());
            assertThat(redis.info("unexpected_error_replies")).isEqualTo("0");
            assertThat(master.info("sync_full")).isEqualTo("2");

            promoter.replicaofNoOne();
            assertHasState(replica, "s0", "s1", "restored");
            replica.shutDown();
        }
        try (Server restarted = Program.NODE.start(directory, "replica", commandsOnly)) {
            restarted.awaitInfo("loading", "0");
            assertHasState(restarted, "s0", "s1", "restored");
        }
    }

    @Test
    void a_checked_in_aof_fixture_restores_the_expected_stream_state() throws IOException {
        Files.copy(
                Path.of("src/test/resources/rdb/stream-state.aof"),
                Files.createDirectory(directory.resolve("node")).resolve("appendonly.aof"));
        try (Server node = Program.NODE.start(directory, "node", "--appendonly", "yes")) {
            node.awaitInfo("loading", "0");
            assertHasState(node, "s0", "s1", "restored");
        }
    }
}
