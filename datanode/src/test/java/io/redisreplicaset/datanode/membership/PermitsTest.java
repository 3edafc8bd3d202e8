package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SECOND;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.TWO;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PermitsTest {
    private NodeUnderTest at = NodeUnderTest.async().withTwoPeers().asMasterOf(1);
    private Permits permits = at.node.permits();
    private long peerOffset;
    private long pendingBytes;
    private boolean isInFullSync;
    private boolean isDiskFailing;

    private void hear(String name, String nodeId, String role, long promisedEpoch, long busyMillis, String ballot) {
        var answer = new HeartbeatAnswer(nodeId, name, promisedEpoch, role, 1, peerOffset, busyMillis, 0)
                .withBallot(Ballot.parse(ballot));
        at.execute(at.node.heartbeatAnswered(name, at.now, answer, at.now));
        var conditions = new SelfElection.Conditions(true, isInFullSync, pendingBytes, isDiskFailing, 100, 30_000);
        at.execute(at.node.election().step(answer, conditions, at.now));
    }

    private void resignWithPermit() {
        at.accept(permits.grant(SET, 1, 101, "async"));
        at.execute(at.node.resign(at.now));
    }

    @Test
    void a_holder_refuses_the_operator_up_to_its_limit_and_a_later_promise_revokes_the_permit() {
        at.accept(permits.grant(SET, 1, 101, "async"));

        assertThat(error(at.node.commands().fence(SET, 101, COORDINATOR, at.now)))
                .isEqualTo("STALEEPOCH epochs up to 101 are reserved for self-election");
        assertThat(at.node.heartbeatAnswer(at.now).ballot()).isPresent();
        at.fence(102);
        assertThat(at.node.heartbeatAnswer(at.now).ballot()).isEmpty();
    }

    private Outcome fence(long epoch, long limit) {
        var next = new Ballot.Grant(limit, "async", THREE_VOTERS);
        return at.node.commands().fence(SET, epoch, COORDINATOR, Optional.of(next), at.now);
    }

    @Test
    void a_fence_brings_the_next_permit_and_keeps_a_suspension() {
        at.accept(permits.grant(SET, 1, 101, "async"));
        at.accept(permits.suspend(SET));

        at.accept(fence(102, 202));
        at.accept(fence(102, 202));

        assertThat(permits.latest()).contains(new Permit(202, "async", THREE_VOTERS, true));
        assertThat(error(fence(103, 201))).startsWith("STALEEPOCH");
        assertThat(error(fence(203, 203))).isEqualTo("ERR limit: expected more than 203, got 203");
    }

    @Test
    void a_voter_takes_a_later_permit_from_any_peer_but_only_for_its_own_voters() {
        resignWithPermit();
        at.fence(102);

        hear("cache-1", ONE, "fenced", 102, 0, "WILLING 1 100 - 303 async " + ONE + "," + at.node.nodeId());
        hear("cache-1", ONE, "fenced", 102, 0, "WILLING 1 100 - 202 async " + String.join(",", THREE_VOTERS));

        assertThat(permits.latest()).contains(new Permit(202, "async", THREE_VOTERS, false));
    }

    @Test
    void a_voter_that_may_have_forgotten_a_pause_takes_its_first_permit_only_from_a_master() {
        at.execute(at.node.resign(at.now));

        hear("cache-1", ONE, "replica", 1, 0, "WILLING 1 100 - 101 async " + String.join(",", THREE_VOTERS));

        assertThat(permits.latest()).isEmpty();
    }

    @Test
    void a_willing_voter_gives_the_operators_election_the_whole_delay() {
        resignWithPermit();
        for (int seconds = 0; seconds <= 5; seconds++) {
            at.pass(SECOND);
            hear("cache-2", TWO, "replica", 1, 0, "CONTENT 1 100 -");
        }

        at.accept(fence(102, 202));
        hear("cache-2", TWO, "replica", 1, 0, "WILLING 1 100 -");

        assertThat(at.status().promisedEpoch()).isEqualTo(102);
    }

    @Test
    void an_async_master_that_the_operator_promotes_under_a_permit_waits_for_its_marker() {
        at.accept(fence(2, 102));
        at.accept(at.node.commands().promote(SET, 2, COORDINATOR, 2, THREE_VOTERS));
        hear("cache-2", TWO, "replica", 2, 0, "CONTENT 1 100 -");

        assertThat(at.writesAreOpen()).isFalse();
        at.execute(at.node.acked(TWO, 2, at.offset));
        assertThat(at.writesAreOpen()).isTrue();
    }

    @Test
    void a_grant_after_a_later_promise_is_refused() {
        at.fence(2);

        assertThat(error(permits.grant(SET, 1, 101, "async"))).startsWith("STALEEPOCH");
        assertThat(error(permits.grant(SET, 2, 101, "async"))).startsWith("STALEEPOCH");
    }

    @Test
    void an_invalid_grant_is_refused_with_its_cause() {
        at.accept(permits.grant(SET, 1, 101, "async"));

        assertThat(error(permits.grant("other", 1, 101, "async"))).startsWith("WRONGSET");
        assertThat(error(permits.suspend("other"))).startsWith("WRONGSET");
        assertThat(error(permits.grant(SET, 1, 100, "async"))).isEqualTo("ERR limit: expected at least 101, got 100");
        assertThat(error(permits.grant(SET, 1, Long.MAX_VALUE, "async"))).startsWith("EPOCHJUMP");
        assertThat(error(permits.grant(SET, 1, 101, "quorum")))
                .isEqualTo("ERR durability: expected 'async', got 'quorum'");
    }

    @Test
    void a_saved_permit_of_another_durability_gives_no_vote() {
        var saved = new Permit(101, "quorum", THREE_VOTERS, false);

        permits.restore(Permit.parse(saved.text()));

        assertThat(permits.latest()).contains(saved.suspended());
    }

    @Test
    void an_unknown_ballot_counts_as_none_and_further_words_are_ignored() {
        assertThat(Ballot.parse("EAGER 1 100 -")).isEmpty();
        assertThat(Ballot.parse("WILLING 1")).isEmpty();
        assertThat(Ballot.parse("WILLING 1 100 - more")).contains(new Ballot(Ballot.Stance.WILLING, 1, 100, ""));
    }

    @Test
    void a_busy_master_is_replaced_only_after_the_busy_timeout() {
        resignWithPermit();

        for (long seconds = 1; seconds <= 34; seconds++) {
            assertThat(at.status().promisedEpoch()).isEqualTo(1);
            at.pass(SECOND);
            hear("cache-1", ONE, "master", 1, seconds * 1000, "ABSTAINING 1 100 -");
            hear("cache-2", TWO, "replica", 1, 0, "WILLING 1 100 -");
        }

        assertThat(at.status().promisedEpoch()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"false, false, 2", "true, false, 1", "false, true, 1"})
    void a_stalled_master_is_replaced_except_by_a_voter_in_a_full_sync_or_with_a_failing_disk(
            boolean syncs, boolean diskFails, long promisedEpoch) {
        resignWithPermit();
        isInFullSync = syncs;
        isDiskFailing = diskFails;

        for (int seconds = 0; seconds <= 5; seconds++) {
            at.pass(SECOND);
            hear("cache-1", ONE, "master", 1, 0, "STALLED 1 100 -");
            hear("cache-2", TWO, "replica", 1, 0, "WILLING 1 100 -");
        }

        assertThat(at.status().promisedEpoch()).isEqualTo(promisedEpoch);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # the voter                | durability | lag  | applies | receives | stance
        has caught up              | async      | 0    | false   | false    | WILLING
        lacks acknowledged writes  | async      | 9000 | false   | false    | CONTENT
        receives nothing           | quorum     | 9000 | false   | false    | WILLING
        works through a backlog    | quorum     | 9000 | true    | false    | CONTENT
        receives one large value   | quorum     | 9000 | false   | true     | CONTENT
        keeps up with every write  | quorum     | 0    | true    | false    | WILLING
        lacks only the last write  | quorum     | 1    | true    | false    | WILLING
        """)
    void a_voter_that_is_behind_keeps_a_stalled_master_in_async_or_while_writes_arrive(
            String name, String durability, long lag, boolean applies, boolean receives, Ballot.Stance stance) {
        if (durability.equals("quorum")) {
            at = NodeUnderTest.quorum().withTwoPeers().asMasterOf(1);
            permits = at.node.permits();
        }
        at.accept(permits.grant(SET, 1, 101, durability));
        at.execute(at.node.resign(at.now));

        for (int seconds = 0; seconds <= 20; seconds++) {
            at.pass(SECOND);
            if (applies) {
                at.write();
            }
            pendingBytes += receives ? 10 : 0;
            peerOffset = at.offset + lag;
            hear("cache-1", ONE, "master", 1, 0, "STALLED 1 100 -");
        }

        assertThat(at.node.heartbeatAnswer(at.now).ballot().orElseThrow().stance())
                .as(name)
                .isEqualTo(stance);
    }

    @Test
    void a_voter_that_missed_the_end_of_a_stall_waits_for_the_writes_of_the_next_one() {
        at = NodeUnderTest.quorum().withTwoPeers().asMasterOf(1);
        at.accept(at.node.permits().grant(SET, 1, 101, "quorum"));
        at.execute(at.node.resign(at.now));
        peerOffset = at.offset;
        hear("cache-1", ONE, "master", 1, 0, "STALLED 1 100 -");

        at.pass(11 * SECOND);
        peerOffset += 9000;
        for (int seconds = 0; seconds <= 20; seconds++) {
            at.pass(SECOND);
            at.write();
            hear("cache-1", ONE, "master", 1, 0, "STALLED 1 100 -");
        }

        assertThat(at.node.heartbeatAnswer(at.now).ballot().orElseThrow().stance())
                .isEqualTo(Ballot.Stance.CONTENT);
    }

    @ParameterizedTest
    @CsvSource({"false, 30, SERVING", "true, 10, SERVING", "true, 11, STALLED"})
    void an_async_master_without_acks_stalls_only_after_ten_seconds_of_disk_errors(
            boolean diskFails, int heartbeats, Ballot.Stance stance) {
        at.accept(permits.grant(SET, 1, 101, "async"));
        at.write();
        isDiskFailing = diskFails;

        for (int i = 0; i < heartbeats; i++) {
            at.pass(SECOND);
            hear("cache-1", ONE, "replica", 1, 0, "CONTENT 1 100 -");
        }

        assertThat(at.node.heartbeatAnswer(at.now).ballot().orElseThrow().stance())
                .isEqualTo(stance);
    }

    @Test
    void a_self_elected_async_master_takes_no_write_before_its_marker_is_committed() {
        resignWithPermit();
        for (int seconds = 0; seconds <= 5; seconds++) {
            at.pass(SECOND);
            hear("cache-2", TWO, "replica", 1, 0, "WILLING 1 100 -");
        }

        hear("cache-1", ONE, "replica", 2, 0, "");
        assertThat(at.node.isSelfElected())
                .as("a release without ballots has no vote")
                .isFalse();
        hear("cache-2", TWO, "replica", 2, 0, "WILLING 1 100 " + at.node.nodeId());

        assertThat(at.node.isSelfElected()).isTrue();
        assertThat(at.writesAreOpen()).isFalse();
        at.execute(at.node.acked(TWO, 2, at.offset));
        assertThat(at.writesAreOpen()).isTrue();
    }

    @Test
    void a_voter_takes_the_permit_of_the_master_of_its_own_epoch_and_durability() {
        at.execute(at.node.resign(at.now));

        hear("cache-1", ONE, "replica", 1, 0, "CONTENT 1 100 - 101 async");
        hear("cache-1", ONE, "master", 1, 0, "SERVING 1 100 - 101 quorum");
        hear("cache-1", ONE, "master", 1, 0, "SERVING 1 100 - " + Long.MAX_VALUE + " async");
        assertThat(permits.latest()).isEmpty();

        hear("cache-1", ONE, "master", 1, 0, "SERVING 1 100 - 101 async");
        at.fence(102);
        hear("cache-1", ONE, "master", 1, 0, "SERVING 1 100 - 201 async");
        assertThat(permits.latest()).contains(new Permit(101, "async", THREE_VOTERS, false));
    }

    @Test
    void a_master_that_has_missed_a_pause_gives_no_vote_to_a_suspended_voter() {
        at.execute(at.node.resign(at.now));
        at.accept(permits.suspend(SET));

        hear("cache-1", ONE, "master", 1, 0, "SERVING 1 100 - 101 async");

        assertThat(permits.latest()).isEmpty();
    }

    @Test
    void a_master_passes_on_its_permit_unless_that_is_suspended() {
        at.accept(permits.grant(SET, 1, 101, "async"));
        assertThat(at.node.heartbeatAnswer(at.now).ballot().orElseThrow().text())
                .endsWith(" - 101 async " + String.join(",", THREE_VOTERS));

        at.accept(permits.suspend(SET));
        assertThat(at.node.heartbeatAnswer(at.now).ballot().orElseThrow().text())
                .endsWith(" -");
    }

    @Test
    void a_busy_voter_gives_no_pre_vote() {
        var ballot = new Ballot(Ballot.Stance.WILLING, 1, 100, "");
        var busy = new HeartbeatAnswer(NodeUnderTest.ONE, "cache-1", 1, "replica", 1, 0, 500, 0);

        assertThat(new Elector(busy, ballot).isWilling()).isFalse();
    }
}
