package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The roles that data nodes report are authoritative, so a stale record is corrected to match them.
final class AdoptionTest {
    /// Node 1 is master of epoch 4, but the record is still at epoch 1.
    private static SetFixture behind() {
        return SetFixture.running(3).with(1, node -> {
            node.role = NodeRole.MASTER;
            node.epoch = 4;
            node.promisedEpoch = 4;
            node.committedEpoch = 4;
            node.holds(4, 120);
            node.voters = List.of("disk-0", "disk-1", "disk-2");
            node.writeQuorum = 2;
        });
    }

    @Test
    void an_unrecorded_master_of_a_later_epoch_is_recorded_as_master() {
        SetRecord saved = StepUnderTest.of(behind()).requireSaved();

        assertThat(saved.master()).contains(new MasterRecord(behind().voter(1), 4));
        assertThat(saved.epoch()).isEqualTo(4);
        assertThat(saved.targetedEpoch()).isEqualTo(4);
        assertThat(StepUnderTest.of(behind()).events()).containsExactly(Reason.MASTER_ELECTED);
    }

    @Test
    void a_lost_resource_status_is_rebuilt_from_the_report_of_the_master() {
        SetFixture set = behind();
        set.record = SetRecord.initial("v1");

        SetRecord saved = StepUnderTest.of(set).requireSaved();

        assertThat(saved.config().isSameAs(set.groupOf(0, 1, 2))).isTrue();
        assertThat(saved.rootEpoch()).isEqualTo(1);
    }

    /// The previous voters are unknown, and the new voters decide alone only once their marker is committed.
    @Test
    void an_uncommitted_voter_change_is_recorded_as_pending() {
        SetFixture set = behind().with(1, node -> node.committedEpoch = 1);

        SetRecord saved = StepUnderTest.of(set).requireSaved();

        assertThat(saved.unfinished().orElseThrow().isSameAs(set.groupOf(0, 1, 2)))
                .isTrue();
        assertThat(saved.config()).isEqualTo(saved.unfinished().orElseThrow());
    }

    @Test
    void unreachable_voters_are_identified_from_the_peers_of_the_master() {
        SetFixture set = behind().with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).requireSaved().config().contains("disk-2"))
                .isTrue();
    }

    /// The voter's disk may be permanently lost, which must not block adopting a master that is serving.
    @Test
    void a_voter_without_a_known_name_is_identified_by_its_disk() {
        SetFixture set = behind().with(1, node -> node.voters = List.of("disk-0", "disk-1", "disk-9"));

        assertThat(StepUnderTest.of(set).requireSaved().config().voters())
                .containsExactly(set.voter(0), set.voter(1), Voter.unnamed("disk-9"));
    }

    @Test
    void a_pending_voter_change_is_kept_when_the_winner_of_an_aborted_election_is_recorded_as_master() {
        SetFixture set = behind();
        set.record(record -> record.withTarget(
                        set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING)
                                .promoting(set.voter(1), set.groupOf(0, 1)),
                        1)
                .withVoters(set.groupOf(0, 1, 2), Optional.of(set.groupOf(0, 1)))
                .withAttempt(Optional.empty()));

        SetRecord saved = StepUnderTest.of(set).requireSaved();

        assertThat(saved.unfinished()).isPresent();
        assertThat(saved.isMaster("cache-1")).isTrue();
    }

    @Test
    void a_master_older_than_the_latest_election_is_not_adopted() {
        SetFixture set = behind();
        set.record(record -> record.withMaster(new MasterRecord(set.voter(0), 6), 1));
        set.node(0).epoch = 6;
        set.node(0).promisedEpoch = 6;

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void a_master_is_not_adopted_from_a_stale_node_status() {
        SetFixture set = behind().with(1, node -> node.askedAt = SetFixture.NOW.minusSeconds(10));

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }
}
