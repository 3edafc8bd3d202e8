package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CandidateOrderTest {
    private final SetFixture set = SetFixture.running(3);

    private String best(Optional<Voter> preferred) {
        return IntStream.range(0, 3)
                .mapToObj(i -> Candidate.of(
                        set.view(),
                        set.view().observed().nodes().get(i),
                        set.node(i).status()))
                .min(new CandidateOrder(preferred))
                .orElseThrow()
                .voter()
                .name();
    }

    private String best() {
        return best(Optional.empty());
    }

    @Test
    void the_lowest_ordinal_breaks_a_tie() {
        assertThat(best()).isEqualTo("cache-0");
    }

    @Test
    void a_lower_replica_priority_outranks_a_lower_ordinal() {
        set.node(2).priority = 10;

        assertThat(best()).isEqualTo("cache-2");
    }

    @Test
    void the_preferred_target_outranks_replica_priority() {
        set.node(2).priority = 10;

        assertThat(best(Optional.of(set.voter(1)))).isEqualTo("cache-1");
    }

    @Test
    void a_node_with_mismatched_data_loses_a_tie_unless_it_is_the_preferred_target() {
        set.mismatched = Set.of("cache-0");
        set.node(0).priority = 10;

        assertThat(best()).isEqualTo("cache-1");
        assertThat(best(Optional.of(set.voter(0)))).isEqualTo("cache-0");
    }

    @Test
    void a_higher_offset_beats_the_preferred_target() {
        set.node(2).holds(1, 101);

        assertThat(best(Optional.of(set.voter(1)))).isEqualTo("cache-2");
    }

    /// Promoting a terminating node would immediately require another change of master.
    @Test
    void a_terminating_node_loses_a_tie() {
        set.node(0).deleting = true;
        set.node(1).shuttingDown = true;

        assertThat(best(Optional.of(set.voter(0)))).isEqualTo("cache-2");
    }

    @Test
    void a_terminating_node_still_wins_with_a_higher_offset() {
        set.node(0).deleting = true;
        set.node(0).holds(1, 101);

        assertThat(best()).isEqualTo("cache-0");
    }

    @Test
    void a_later_epoch_outranks_a_higher_offset() {
        set.node(0).holds(1, 5_000);
        set.node(1).holds(2, 10);

        assertThat(best()).isEqualTo("cache-1");
    }

    @Test
    void an_empty_node_never_beats_one_with_data() {
        set.node(0).holds(0, 0);
        set.node(0).offset = 9_000;
        set.node(0).historyEpoch = 7;
        set.node(1).holds(1, 1);
        set.node(2).holds(1, 0);

        assertThat(best()).isEqualTo("cache-1");
    }
}
