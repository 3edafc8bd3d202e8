package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/// Tests writes that a replica cannot apply because its release or settings differ from the master's.
final class UnappliedWritesIT {
    private static final String TWO_MEGABYTES = "x".repeat(2 * 1024 * 1024);

    @TempDir
    Path directory = Path.of("");

    /// A master with sixteen databases, and a replica with two.
    private MemberSet withSmallReplica() throws IOException {
        MemberSet set = MemberSet.start(directory, 1);
        set.add(directory, "--databases", "2");
        set.elect(1, 0);
        set.awaitSynced(0);
        set.node(1).await("intact", "1");
        return set;
    }

    @Test
    void a_replica_never_acks_a_write_that_it_failed_to_apply() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");

            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");

            assertThat(client.callText("WAIT", "1", "1000")).isEqualTo("0");
            set.node(1)
                    .process()
                    .awaitLog("This node could not apply 'select' of its master: DB index is out of range");
            Status replica = set.node(1).status();
            assertThat(replica.text("upstreamError")).startsWith("could not ");
            assertThat(replica.text("intact")).isEqualTo("0");
            assertThat(replica.text("synced")).isEqualTo("0");
            assertThat(replica.text("historyEpoch")).isEqualTo("1");
        }
    }

    @Test
    void writes_acked_before_an_apply_error_survive_promotion_of_the_replica() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            Member replica = set.node(1);
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "1", "30000")).isEqualTo("1");
            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");
            // This log line means that a full sync has started and failed.
            replica.process().awaitLog("reconnecting to MASTER in");

            set.node(0).process().killAtOnce();
            replica.await("loading", "0");
            replica.fence(2, MemberSet.COORDINATOR);
            replica.promote(2, MemberSet.COORDINATOR, 1, List.of(replica.nodeId()));

            try (Wire reader = replica.client()) {
                assertThat(reader.callText("GET", "key")).isEqualTo("value");
            }
        }
    }

    @Test
    void a_replica_recovers_from_an_apply_error_with_a_full_sync() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            client.callText("SET", "key", "value");
            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");
            set.node(1).await("intact", "0");
            // Full syncs also fail as long as database 9 has a key.
            set.node(1).process().awaitLog("reconnecting to MASTER in");
            client.callText("DEL", "only-here");
            set.node(1).await("synced", "1");
            set.node(1).await("intact", "1");
            assertThat(set.node(1).process().digest())
                    .isEqualTo(set.node(0).process().digest());
            // The error stays in the status for a while, because it can recur at any time.
            assertThat(set.node(1).status("upstreamError")).isNotEmpty();
        }
    }

    @Test
    void a_restart_after_an_apply_error_does_not_mark_the_data_intact() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");
            set.node(1).await("intact", "0");
            set.node(1).process().signal("TERM");
            assertThat(set.node(1).process().exitCode()).isZero();
            set.node(1).startAgain();
            assertThat(set.node(1).status("intact")).isEqualTo("0");
        }
    }

    @Test
    void a_partially_applied_transaction_is_repaired_by_a_full_sync() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            client.callText("SET", "counter", "1");
            client.callText("MULTI");
            client.callText("INCR", "counter");
            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");
            client.callText("EXEC");
            // The replica has already applied the INCR. It needs a full sync, or a retry would increment to 3.
            set.node(1).await("intact", "0");
            client.callText("DEL", "only-here");
            set.node(1).await("synced", "1");
            assertThat(set.node(1).process().digest())
                    .isEqualTo(set.node(0).process().digest());
        }
    }

    @Test
    void a_write_that_failed_on_a_replica_is_not_relayed_to_sub_replicas() throws IOException {
        try (MemberSet set = withSmallReplica();
                Wire client = set.node(0).client()) {
            Member last = set.add(directory);
            last.follow(1, set.node(1));
            last.await("synced", "1");
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");
            last.process().awaitSyncedWith(set.node(0).process());
            client.callText("SELECT", "9");
            client.callText("SET", "only-here", "value");
            // The downstream replica is disconnected, so that it does not consider itself synced.
            last.await("synced", "0");
            try (Wire reader = last.client()) {
                assertThat(reader.callText("GET", "key")).isEqualTo("value");
                assertThat(reader.callText("GET", "only-here")).isEmpty();
            }
            client.callText("DEL", "only-here");
            client.callText("SELECT", "0");
            client.callText("SET", "later", "value");
            last.process().awaitSyncedWith(set.node(0).process());
            assertThat(last.process().digest()).isEqualTo(set.node(0).process().digest());
        }
    }

    @Test
    void an_unknown_replicated_command_is_logged_and_forces_a_resync() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1);
                Server redis = Program.REDIS.start(directory, "redis");
                var client = redis.client()) {
            set.node(0).command("FOLLOW", MemberSet.SET_ID, "1", "127.0.0.1", Integer.toString(redis.port()));
            set.node(0).await("synced", "1");
            client.set("key", "value");
            replicateUnknownCommand(client);
            set.node(0).process().awaitLog("This node could not apply 'news' of its master: unknown command 'NEWS'");
            set.node(0).await("synced", "1");
            assertThat(set.node(0).process().digest()).isEqualTo(redis.digest());
        }
    }

    @Test
    void proto_max_bulk_len_does_not_limit_replicated_commands() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1)) {
            set.add(directory, "--proto-max-bulk-len", "1mb");
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = set.node(0).client()) {
                client.callText("SET", "set", TWO_MEGABYTES);
                client.callText("APPEND", "appended", TWO_MEGABYTES);
                client.callText("SETRANGE", "patched", "10", TWO_MEGABYTES);
                assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");
            }
            assertThat(set.node(1).process().digest())
                    .isEqualTo(set.node(0).process().digest());
            assertThat(set.node(1).status("upstreamError")).isEmpty();
        }
    }

    @Test
    void a_standalone_replica_recovers_from_an_apply_error_with_a_full_sync() throws IOException {
        try (Server redis = Program.REDIS.start(directory, "redis");
                Server node = Program.NODE.start(directory, "node");
                var client = redis.client()) {
            node.follow(redis);
            node.awaitSyncedWith(redis);
            replicateUnknownCommand(client);
            client.set("key", "value");
            node.awaitSyncedWith(redis);
            assertThat(node.info("unexpected_error_replies")).isEqualTo("1");
            assertThat(redis.info("sync_full")).isEqualTo("2");
            node.awaitInfo("master_link_status", "up");
            try (var ours = node.client()) {
                assertThat(ours.get("key")).isEqualTo("value");
            }
        }
    }

    /// Replicates an unknown command, as a master of a later release might.
    private static void replicateUnknownCommand(Jedis master) {
        master.sendCommand(() -> SafeEncoder.encode("DEBUG"), "REPLICATE", "NEWS", "key", "value");
    }
}
