package io.redisreplicaset.datanode.engine.replication;

import static io.redisreplicaset.datanode.engine.replication.FakeReplica.standbyOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.master.SnapshotSharing;
import io.redisreplicaset.datanode.server.WiredNode;
import io.redisreplicaset.datanode.source.SourceInfo;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a `Quorum` set sends to the master of a set that follows it. Here a commit needs both voters.
final class StandbyFeedTest {
    private final Path directory;
    private final WiredNode master;
    private final WiredNode replica;
    private final WiredLinks links = new WiredLinks();
    private final Link toReplica;

    StandbyFeedTest(@TempDir Path directory) {
        this.directory = directory;
        master = WiredNode.member(directory, "cache-0");
        replica = WiredNode.member(directory, "cache-1");
        master.promote(1, replica.status("nodeId"));
        toReplica = links.follow(replica, master, 1);
    }

    private FakeReplica onlineStandbyOf(WiredNode upstream) {
        FakeReplica standby = standbyOf(upstream);
        assertThat(standby.sendAndReceive(resumeAtEndOf(upstream))).startsWith("+CONTINUE");
        links.carryAll();
        standby.stream();
        return standby;
    }

    private static String resumeAtEndOf(WiredNode node) {
        return "PSYNC " + node.replicationId() + " " + (node.offset() + 1);
    }

    private void write(String command) {
        master.client().send(command);
        master.runUntilIdle();
    }

    private static SourcePosition end(WiredNode node) {
        return new SourcePosition(new ReplicationId(node.replicationId()), node.offset());
    }

    private static SourceInfo info(WiredNode node) {
        return SourceInfo.parse("master_replid:%s\nmaster_repl_offset:%d\nrepl_forks:%s"
                .formatted(node.replicationId(), node.offset(), node.info("repl_forks")));
    }

    @Test
    void a_standby_gets_a_write_only_once_it_is_committed_and_a_plain_replica_at_once() {
        FakeReplica standby = onlineStandbyOf(master);
        FakeReplica redis = FakeReplica.online(master, 0);

        write("SET k v");
        assertThat(redis.stream()).contains("SET k v");
        assertThat(standby.stream()).isEmpty();

        links.carryAll();
        assertThat(standby.stream()).contains("SET k v");
    }

    @Test
    void a_snapshot_with_an_uncommitted_write_waits_for_the_commit() {
        write("SET k v");
        FakeReplica standby = standbyOf(master);

        assertThat(standby.sendAndReceive("PSYNC ? -1")).matches("\\+FULLRESYNC \\w+ \\d+\r\n");

        links.carryAll();
        assertThat(standby.client.receivedBytes()).contains("REDIS", "replicaset-forks");
    }

    @Test
    void standbys_that_wait_for_a_commit_do_not_block_the_full_sync_that_the_quorum_needs() {
        write("SET k v");
        for (int i = 0; i < SnapshotSharing.MAX_BEING_SENT; i++) {
            assertThat(standbyOf(master).sendAndReceive("PSYNC ? -1")).startsWith("+FULLRESYNC ");
        }
        WiredNode empty = WiredNode.member(directory, "cache-2");

        new WiredLinks().follow(empty, master, 1);

        assertThat(empty.offset()).isEqualTo(master.offset());
    }

    @Test
    void the_first_standby_adds_nothing_to_the_stream_during_a_switchover() {
        master.coordinatorCommand("PAUSE set-1 10000");
        links.carryAll();
        long paused = master.offset();

        FakeReplica standby = onlineStandbyOf(master);
        assertThat(master.offset()).isEqualTo(paused);

        master.coordinatorCommand("PAUSE set-1 0");
        links.carryAll();
        assertThat(standby.stream()).anyMatch(command -> command.contains("replicaset-forks"));
    }

    @Test
    void a_replica_asks_for_the_commit_offset_on_behalf_of_its_standby() {
        standbyOf(replica).sendAndReceive(resumeAtEndOf(replica));
        links.carryAll();
        FakeReplica standby = onlineStandbyOf(replica);

        write("SET k v");
        links.carryAll();

        assertThat(standby.stream()).contains("SET k v");
    }

    @Test
    void a_new_master_refuses_a_standby_until_its_replication_id_is_committed() {
        String resume = resumeAtEndOf(master);
        master.coordinatorCommand("FENCE set-1 2 me");
        replica.promote(2, master.status("nodeId"));

        assertThat(standbyOf(replica).sendAndReceive(resume)).startsWith("-NOMASTERLINK ");

        links.follow(master, replica, 2);
        assertThat(standbyOf(replica).sendAndReceive(resume)).startsWith("+CONTINUE " + replica.replicationId());
    }

    @Test
    void a_member_that_joins_after_several_promotions_proves_that_it_has_what_a_standby_holds() {
        onlineStandbyOf(master);
        SourcePosition held = end(master);
        replica.promote(2);
        links.follow(master, replica, 2);
        master.promote(3);
        WiredNode newcomer = WiredNode.member(directory, "cache-2");
        links.follow(newcomer, master, 3);
        newcomer.promote(4);

        assertThat(info(newcomer).includes(held)).isTrue();
        assertThat(info(newcomer).includes(new SourcePosition(held.id(), held.offset() + 1)))
                .isFalse();
    }

    @Test
    void a_member_that_lagged_at_a_promotion_proves_what_it_has_without_the_record_of_that_master() {
        WiredNode lagging = WiredNode.member(directory, "cache-2");
        links.follow(lagging, master, 1);
        onlineStandbyOf(master);
        write("SET k last");
        SourcePosition held = end(master);
        WiredLinks.carry(toReplica);
        lagging.coordinatorCommand("FENCE set-1 2 me");
        replica.promote(2);

        links.followUpTo("last\r\n", lagging, replica, 2);
        lagging.promote(3);

        assertThat(lagging.client().send("GET k")).contains("last");
        assertThat(info(lagging).includes(held)).isTrue();
        assertThat(info(lagging).includes(new SourcePosition(held.id(), held.offset() + 1)))
                .isFalse();
    }

    @Test
    void a_set_that_never_had_a_standby_keeps_no_forks() {
        FakeReplica.online(master, 7001);
        replica.promote(2);

        assertThat(master.ask("INFO replication") + replica.ask("INFO replication"))
                .doesNotContain("repl_forks");
    }
}
