package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.FOUR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SECOND;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SELF;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.TWO;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.Effect.Log;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WriteGateTest {
    @Test
    void a_master_that_never_reached_a_majority_delays_and_then_rejects_writes() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);

        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Park());
        master.pass(MembershipConfig.FIRST_QUORUM_NANOS);
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Refuse(Mastership.ISOLATED));
    }

    @Test
    void a_master_accepts_writes_once_one_of_its_two_peers_answers() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);

        master.receiveHeartbeat("cache-2", TWO, master.now, 1);

        assertThat(master.writesAreOpen()).isTrue();
        assertThat(master.node.writesOpenUntilNanos()).isEqualTo(master.now + 2 * SECOND);
        assertThat(master.effects).containsExactly(new Notify(StatusEvent.WRITES));
    }

    @Test
    void a_master_that_is_the_only_voter_is_a_majority_by_itself() {
        NodeUnderTest master = NodeUnderTest.closingWhenIsolated();
        master.fence(1);

        master.accept(master.node.commands().promote(SET, 1, COORDINATOR, 1, List.of(SELF)));

        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void a_heartbeat_from_before_the_promotion_counts_towards_the_write_lease() {
        NodeUnderTest node = NodeUnderTest.closingWhenIsolated().withTwoPeers();
        node.receiveHeartbeat("cache-1", ONE, node.now - SECOND, 0);

        node.asMasterOf(1);

        assertThat(node.writesAreOpen()).isTrue();
        assertThat(node.node.writesOpenUntilNanos()).isEqualTo(node.now + SECOND);
    }

    @Test
    void writes_stop_and_watchers_are_notified_when_the_majority_is_lost() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);
        master.receiveHeartbeat("cache-1", ONE, master.now, 1);
        master.effects.clear();
        assertThat(master.node.nextDeadlineNanos()).isEqualTo(master.now + 2 * SECOND);

        master.pass(2 * SECOND);

        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.effects).containsExactly(new Notify(StatusEvent.WRITES));
        assertThat(master.node.nextDeadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void writes_resume_when_the_majority_returns_in_the_same_epoch() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);
        master.receiveHeartbeat("cache-1", ONE, master.now, 1);
        master.pass(5 * SECOND);

        master.receiveHeartbeat("cache-1", ONE, master.now, 1);

        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void stale_heartbeat_replies_do_not_enable_writes_after_a_process_freeze() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);
        master.receiveHeartbeat("cache-1", ONE, master.now, 1);
        long askedBeforeTheStop = master.now + SECOND / 4;

        master.now += 4 * SECOND;
        assertThat(master.writesAreOpen()).isFalse();
        master.receiveHeartbeat("cache-1", ONE, askedBeforeTheStop, 1);

        assertThat(master.writesAreOpen()).isFalse();
    }

    @Test
    void a_late_reply_to_an_older_heartbeat_does_not_shorten_the_write_lease() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);
        master.receiveHeartbeat("cache-1", ONE, master.now, 1);

        master.receiveHeartbeat("cache-1", ONE, master.now - SECOND, 1);

        assertThat(master.node.writesOpenUntilNanos()).isEqualTo(master.now + 2 * SECOND);
    }

    /// cache-2 is gone, and cache-1 has moved to its address.
    @Test
    void one_voter_that_answers_under_two_names_counts_once() {
        List<String> fiveVoters = List.of(SELF, ONE, TWO, THREE, FOUR);
        NodeUnderTest master = NodeUnderTest.closingWhenIsolated().withTwoPeers();
        master.fence(1);
        master.accept(master.node.commands().promote(SET, 1, COORDINATOR, 3, fiveVoters));

        master.receiveHeartbeat("cache-1", ONE, master.now, 1);
        master.receiveHeartbeat("cache-2", ONE, master.now, 1);
        assertThat(master.writesAreOpen()).isFalse();

        master.receiveHeartbeat("cache-2", TWO, master.now, 1);
        assertThat(master.writesAreOpen()).isTrue();
    }

    /// Otherwise a dead master would still look alive to the peers that vote on its failure.
    @Test
    void a_heartbeat_reply_with_another_peers_name_is_ignored() {
        NodeUnderTest node = NodeUnderTest.closingWhenIsolated().withTwoPeers();

        node.execute(node.node.heartbeatAnswered(
                "cache-2", node.now, new HeartbeatAnswer(ONE, "cache-1", 0, "replica", 1, 0), node.now));

        assertThat(node.status().peers().get(1).heardMillis()).isEqualTo(-1);
        assertThat(node.status().peers().get(1).nodeId()).isEmpty();
        assertThat(node.status().peers().get(1).connected()).isFalse();
    }

    @Test
    void a_non_voter_does_not_count_towards_the_majority() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);

        master.receiveHeartbeat("cache-1", NodeUnderTest.THREE, master.now, 1);

        assertThat(master.writesAreOpen()).isFalse();
    }

    @Test
    void a_removed_peer_does_not_count_towards_the_majority() {
        NodeUnderTest master =
                NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(1);
        master.receiveHeartbeat("cache-1", ONE, master.now, 1);

        master.accept(master.node.commands().peers(SET, List.of(new PeerAddress("cache-2", "10.0.0.2", 6379))));

        assertThat(master.writesAreOpen()).isFalse();
    }

    @Test
    void with_two_voters_isolation_does_not_stop_writes() {
        NodeUnderTest master = NodeUnderTest.closingWhenIsolated();
        master.fence(1);
        master.accept(
                master.node.commands().promote(SET, 1, NodeUnderTest.COORDINATOR, 2, List.of(NodeUnderTest.SELF, ONE)));

        assertThat(master.writesAreOpen()).isTrue();
        assertThat(master.node.writesOpenUntilNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void an_isolated_master_accepts_writes_if_the_isolation_check_is_disabled() {
        NodeUnderTest master = NodeUnderTest.async().withTwoPeers().asMasterOf(1);

        master.pass(3600 * SECOND);

        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void a_pause_delays_writes_until_its_timeout_and_allows_reads() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.accept(master.node.commands().pause(SET, 500, master.now));

        assertThat(master.effects)
                .containsExactly(new Log(ClientStatusMessage.WRITES_WAIT), new Notify(StatusEvent.WRITES));
        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Park());
        assertThat(master.node.readsAreParked()).isFalse();
        assertThat(master.status().paused()).isTrue();
        master.effects.clear();
        master.pass(SECOND / 2);
        assertThat(master.effects)
                .containsExactly(new Log(ClientStatusMessage.CLIENTS_RESUMED), new Notify(StatusEvent.WRITES));
        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void a_pause_of_zero_milliseconds_resumes_writes() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.accept(master.node.commands().pause(SET, 500, master.now));
        master.effects.clear();

        master.accept(master.node.commands().pause(SET, 0, master.now));
        assertThat(master.effects)
                .containsExactly(new Log(ClientStatusMessage.CLIENTS_RESUMED), new Notify(StatusEvent.WRITES));

        master.effects.clear();
        master.accept(master.node.commands().pause(SET, 0, master.now));
        assertThat(master.effects).isEmpty();
    }

    @Test
    void fencing_a_paused_master_disconnects_its_waiting_clients_after_one_second() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.accept(master.node.commands().pause(SET, 60_000, master.now));
        master.fence(2);

        assertThat(master.node.readsAreParked()).isTrue();
        assertThat(error(master.node.commands().pause(SET, 0, master.now)))
                .isEqualTo("ERR PAUSE is for a master; this node is fenced");
        master.pass(SECOND);
        assertThat(master.effects).endsWith(new Effect.DropClients(Mastership.READONLY));
    }

    @Test
    void pause_rejects_an_out_of_range_duration_or_wrong_set_id() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        assertThat(error(master.node.commands().pause(SET, 60_001, master.now)))
                .isEqualTo("ERR millis: expected 0 to 60000, got 60001");
        assertThat(error(master.node.commands().pause(SET, -1, master.now)))
                .isEqualTo("ERR millis: expected 0 to 60000, got -1");
        assertThat(error(master.node.commands().pause("other", 1, master.now))).startsWith("WRONGSET");
    }

    @Test
    void rejects_too_many_peers_and_duplicate_peer_names() {
        NodeMembership node = NodeUnderTest.async().node;
        PeerAddress twice = new PeerAddress("cache-1", "10.0.0.1", 6379);

        assertThat(error(node.commands().peers(SET, java.util.Collections.nCopies(64, twice))))
                .isEqualTo("ERR peers: expected at most 63, got 64");
        assertThat(error(node.commands().peers(SET, List.of(twice, twice))))
                .startsWith("ERR peers: expected each name once");
        assertThat(error(node.commands().peers("other", List.of()))).startsWith("WRONGSET");
    }

    @Test
    void the_status_reports_the_last_heartbeat_of_each_peer() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers();
        node.receiveHeartbeat("cache-1", ONE, node.now, 7);
        node.pass(SECOND);
        node.effects.clear();

        node.execute(node.node.peerDisconnected("cache-1"));
        node.execute(node.node.peerDisconnected("cache-1"));
        node.execute(node.node.peerDisconnected("nobody"));

        assertThat(node.effects).containsExactly(new Notify(StatusEvent.PEER));
        assertThat(node.status().peers())
                .containsExactly(
                        new PeerStatus(
                                new PeerAddress("cache-1", "10.0.0.1", 6379),
                                ONE,
                                false,
                                1000,
                                7,
                                "replica",
                                1,
                                0,
                                0,
                                false),
                        new PeerStatus(
                                new PeerAddress("cache-2", "10.0.0.2", 6379), "", false, -1, 0, "", 0, 0, 0, false));
    }

    @Test
    void computes_when_a_silent_peer_reaches_the_detection_timeout() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers();
        assertThat(node.node.nextSuspicionNanos(node.now)).isEqualTo(Long.MAX_VALUE);

        node.receiveHeartbeat("cache-1", ONE, node.now, 0);

        assertThat(node.node.nextSuspicionNanos(node.now)).isEqualTo(node.now + 2 * SECOND);
        assertThat(node.node.nextSuspicionNanos(node.now + 2 * SECOND)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void with_async_durability_replies_never_wait_for_replica_acks() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.write();

        assertThat(master.node.repliesReleasedUpToOffset()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void with_quorum_durability_replies_wait_for_acks_only_on_the_master() {
        NodeUnderTest node = NodeUnderTest.quorum().asReplicaIn(1);
        assertThat(node.node.repliesReleasedUpToOffset()).isEqualTo(Long.MAX_VALUE);

        node.asMasterOf(2);

        assertThat(node.node.repliesReleasedUpToOffset()).isZero();
    }
}
