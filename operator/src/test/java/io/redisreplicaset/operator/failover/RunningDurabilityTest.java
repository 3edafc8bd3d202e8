package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.StatusRecordCodec;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Attempt;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// While `spec.durability` and the data nodes differ, the status and the elections follow the master.
final class RunningDurabilityTest {
    private static SetFixture recorded(SetFixture set, Durability mode) {
        return set.record(record -> record.withDurability(Optional.of(mode)));
    }

    private static SetFixture allKilled() {
        SetFixture set = SetFixture.running(3).reserved(EPOCH);
        List.of(0, 1, 2).forEach(ordinal -> set.node(ordinal).startedAgain().promised(EPOCH));
        return set;
    }

    private static SetFixture electing(Durability recorded, Durability ofWinner) {
        SetFixture set = recorded(twoPromised().killed(0), recorded)
                .with(1, node -> node.holds(1, 101).runs(ofWinner));
        Attempt attempt = set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING);
        return set.record(record -> record.withAttempt(Optional.of(attempt)));
    }

    @Test
    void failover_follows_quorum_rules_until_a_change_to_async_has_been_applied() {
        SetFixture set = recorded(allKilled().async(), Durability.QUORUM);

        assertThat(lacking(failover(set)).isRisk()).isTrue();
    }

    @Test
    void failover_follows_async_rules_until_a_change_to_quorum_has_been_applied() {
        assertThat(winner(failover(recorded(allKilled(), Durability.ASYNC)))).isEqualTo("cache-0");
    }

    @Test
    void a_node_that_runs_the_desired_durability_mode_wins_an_election_tie() {
        SetFixture set = twoPromised()
                .with(1, node -> node.runs(Durability.ASYNC))
                .with(2, node -> node.runs(Durability.QUORUM));

        assertThat(winner(failover(set))).isEqualTo("cache-2");
    }

    @Test
    void the_status_records_quorum_durability_before_a_quorum_master_is_promoted() {
        SetFixture set = electing(Durability.ASYNC, Durability.QUORUM);

        assertThat(StepUnderTest.of(set).requireSaved().durability()).contains(Durability.QUORUM);
    }

    @Test
    void the_status_says_async_as_soon_as_an_async_data_node_is_master() {
        SetFixture set = electing(Durability.QUORUM, Durability.ASYNC).with(1, node -> node.revision = "older");
        set.record = StepUnderTest.of(set).requireSaved();
        assertThat(set.record.durability()).contains(Durability.QUORUM);

        set.node(1).asMasterOf(EPOCH, set.groupOf(0, 1, 2));
        set.record = StepUnderTest.of(set).requireSaved();

        RedisReplicaSetStatus stored = StatusRecordCodec.write(RedisReplicaSetStatus.empty(), set.record, set.now)
                .build();
        assertThat(StatusReport.of(stored, set.view(), StepUnderTest.of(set).step(), 1, "")
                        .durability())
                .isEqualTo(Durability.ASYNC);
    }

    @Test
    void the_recorded_durability_is_corrected_to_the_mode_that_the_master_runs() {
        SetFixture set =
                recorded(SetFixture.running(3), Durability.QUORUM).with(0, node -> node.runs(Durability.ASYNC));

        set.record = StepUnderTest.of(set).requireSaved();

        assertThat(set.record.durability()).contains(Durability.ASYNC);
        assertThat(StepUnderTest.of(set).effects()).isEmpty();
    }
}
