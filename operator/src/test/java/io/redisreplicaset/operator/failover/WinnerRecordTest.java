package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WinnerRecordTest {
    private static final HistoryPosition HELD = new HistoryPosition(1, 200);
    private static final UnreplicatedWrites AHEAD =
            new UnreplicatedWrites(Optional.of(new HistoryPosition(1, 300)), false);

    private static SetFixture electing() {
        return twoPromised().with(1, node -> node.holds(HELD.historyEpoch(), HELD.offset()));
    }

    private static UnreplicatedWrites recorded(SetFixture set) {
        return new WinnerRecord(set.view(), won(failover(set)))
                .of(set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING))
                .unreplicated();
    }

    @Test
    void an_ordinary_quorum_failover_records_no_unreplicated_writes() {
        assertThat(recorded(electing())).isEqualTo(UnreplicatedWrites.NONE);
    }

    @Test
    void the_writes_of_an_async_master_stay_unreplicated_when_a_quorum_node_wins() {
        SetFixture set = electing()
                .with(1, node -> node.runs(Durability.QUORUM))
                .record(record -> record.withDurability(Optional.of(Durability.ASYNC)));

        assertThat(recorded(set).mayBeAsync()).isTrue();
    }

    @Test
    void the_second_election_of_a_restored_set_records_the_backup_that_no_quorum_has() {
        SetFixture set = electing();
        set.record(record -> record.withVoters(VoterGroup.NONE, Optional.of(set.groupOf(0, 1, 2))));
        assertThat(recorded(set).inherited()).isEmpty();

        set.isRestored = true;

        assertThat(recorded(set).inherited()).contains(HELD);
    }

    @Test
    void an_async_winner_without_the_inherited_data_reports_it_and_protects_what_it_has() {
        SetFixture set = electing().async().record(record -> record.withUnreplicated(AHEAD));

        assertThat(won(failover(set)).dataLoss().orElseThrow().isReplicated()).isTrue();
        assertThat(recorded(set).inherited()).contains(HELD);
    }

    @Test
    void a_voter_with_an_unrelated_data_set_does_not_hold_the_inherited_data() {
        SetFixture set = electing()
                .with(2, node -> node.holds(1, 400).rootEpoch = 7)
                .record(record -> record.withUnreplicated(AHEAD));

        assertThat(lacking(failover(set)).why()).contains("had yet to replicate");
    }
}
