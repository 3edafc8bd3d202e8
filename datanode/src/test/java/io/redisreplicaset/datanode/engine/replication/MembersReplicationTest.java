package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.engine.replication.WiredLinks.Link;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests replication between members of a set. The test delivers the bytes between them.
final class MembersReplicationTest {
    private final WiredNode master;
    private final WiredNode second;
    private final WiredNode third;
    private final WiredLinks links = new WiredLinks();

    MembersReplicationTest(@TempDir Path directory) {
        master = WiredNode.member(directory, "cache-0");
        second = WiredNode.member(directory, "cache-1");
        third = WiredNode.member(directory, "cache-2");
    }

    private Link follow(WiredNode replica, WiredNode upstream) {
        return links.follow(replica, upstream, 1);
    }

    @Test
    void a_replica_of_a_busy_master_keeps_its_link_and_is_not_stalled() {
        master.promote(1, second.status("nodeId"));
        follow(second, master);
        second.coordinatorCommand("PEERS set-1 cache-0 " + WiredLinks.ADDRESS);

        for (int seconds = 0; seconds < 70; seconds++) {
            second.advance(1000);
            second.busyHeartbeatFrom("cache-0", master.status("nodeId"), "master");
        }

        assertThat(second.status("linkStatus")).isEqualTo("up");
        assertThat(second.status("stalledMs")).isEqualTo("0");
    }

    @Test
    void a_ping_that_is_due_during_a_switchover_waits_for_the_end_of_the_pause() {
        long pausedOffset = pauseMasterOfOneReplica();

        for (int seconds = 0; seconds < 12; seconds++) {
            master.advance(1000);
        }
        assertThat(master.offset()).isEqualTo(pausedOffset);

        master.coordinatorCommand("PAUSE set-1 0");
        master.advance(1000);
        assertThat(master.offset()).isEqualTo(pausedOffset + "*1\r\n$4\r\nPING\r\n".length());
    }

    @Test
    void wait_asks_for_acks_only_after_the_pause_of_a_switchover() {
        long pausedOffset = pauseMasterOfOneReplica();

        master.client().send("WAIT 2 0");
        master.advance(100);
        assertThat(master.offset()).isEqualTo(pausedOffset);

        master.coordinatorCommand("PAUSE set-1 0");
        master.advance(100);
        assertThat(master.offset()).isGreaterThan(pausedOffset);
    }

    private long pauseMasterOfOneReplica() {
        master.promote(1, second.status("nodeId"));
        follow(second, master);
        links.carryAll();
        master.coordinatorCommand("PAUSE set-1 30000");
        assertThat(master.status("paused")).isEqualTo("1");
        return master.offset();
    }

    @Test
    void a_script_on_a_replica_is_killed_if_it_blocks_replication() {
        master.promote(1, second.status("nodeId"));
        follow(second, master);
        second.engine.clock.nanosPerRead(1_000_000);
        FakeUpstream upstream = second.upstreams.last();
        second.engine.scheduler.onScriptYield(() -> {
            if (upstream.isRead()) {
                upstream.arrives("*1\r\n$4\r\nPING\r\n");
            }
        });
        ClientUnderTest client = second.client();

        client.send("EVAL_RO", "while true do end", "0");
        second.runUntilIdle();

        assertThat(client.received()).contains("it kept this replica from applying the replication stream");
        assertThat(second.status("stalledMs")).isEqualTo("0");
    }

    @Test
    void a_quorum_write_waits_for_an_ack_relayed_through_a_replica_chain() {
        master.promote(1, second.status("nodeId"), third.status("nodeId"));
        Link upper = follow(second, master);
        follow(third, second);
        ClientUnderTest writer = master.client();

        writer.send("SET k v");
        upper.carry();
        upper.carry();
        assertThat(second.offset()).isEqualTo(master.offset());
        assertThat(writer.received()).isEmpty();
        links.carryAll();

        assertThat(writer.received()).isEqualTo("+OK");
        assertThat(third.engine.digest()).isEqualTo(master.engine.digest());
    }

    @Test
    void an_ordinary_client_cannot_identify_or_ack_as_a_voting_replica() {
        String voter = second.status("nodeId");
        master.promote(1, voter);
        FakeReplica stranger = FakeReplica.online(master, 7002);
        ClientUnderTest writer = master.client();
        writer.send("SET k v");

        stranger.sendWithoutReply("REPLCONF replicaset-ack " + voter + " 1 " + master.offset());

        assertThat(writer.received()).isEmpty();
        assertThat(master.ask("REPLCONF replicaset set-1 1 " + voter + " 0 0 empty cache-1"))
                .startsWith("-NOPERM ");
    }

    @Test
    void a_replica_that_acks_beyond_the_master_offset_is_disconnected() {
        String voter = second.status("nodeId");
        master.promote(1, voter);
        ClientUnderTest replica = follow(second, master).atUpstream();

        replica.send("REPLCONF replicaset-ack " + voter + " 1 " + (master.offset() + 1));

        assertThat(replica.isDisconnected()).isTrue();
    }

    @Test
    void a_replica_that_has_promised_a_later_epoch_disconnects_from_its_master() {
        master.promote(1, second.status("nodeId"));
        Link link = follow(second, master);

        second.coordinatorCommand("FENCE set-1 2 me");
        second.advance(3000);

        assertThat(link.ofReplica().isOver()).isTrue();
        assertThat(second.upstreams.attempts()).hasSize(1);
        assertThat(second.info("role")).isEqualTo("slave");
    }

    @Test
    void failover_and_psync_failover_are_rejected_on_managed_nodes() {
        master.promote(1);
        follow(second, master);

        assertThat(master.ask("FAILOVER")).startsWith("-ERR This node belongs to a set");
        assertThat(second.ask("PSYNC " + second.replicationId() + " " + (second.offset() + 1) + " FAILOVER"))
                .startsWith("-ERR This node belongs to a set");
        assertThat(second.info("master_link_status")).isEqualTo("up");
    }
}
