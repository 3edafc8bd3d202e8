package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests which observations a [ClusterView] considers fresh enough to act on.
final class ObservationTest {
    @Test
    void a_node_with_an_unknown_status_is_not_treated_as_absent() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::silent);

        assertThat(set.view().observed().node("cache-1")).isPresent();
        assertThat(set.view().fresh("cache-1")).isEmpty();
    }

    @Test
    void a_node_status_is_fresh_until_it_is_older_than_the_detection_timeout() {
        SetFixture set = SetFixture.running(3);

        assertThat(set.later(SetFixture.TIMEOUT).view().fresh("cache-1")).isPresent();
        assertThat(set.later(Duration.ofMillis(1)).view().fresh("cache-1")).isEmpty();
    }

    @Test
    void a_voter_is_matched_to_its_node_even_if_the_node_status_is_stale() {
        SetFixture set = SetFixture.running(3).later(Duration.ofMinutes(5));

        assertThat(set.view().observed().statusOf(set.voter(1))).isPresent();
    }

    @Test
    void a_disk_is_lost_when_its_node_reports_a_different_disk() {
        SetFixture set = SetFixture.running(3);
        assertThat(set.view().isGone(set.voter(1))).isFalse();

        set.with(1, NodeFixture::onNewDisk);

        assertThat(set.view().isGone(set.voter(1))).isTrue();
        assertThat(set.view().fresh(set.voter(1))).isEmpty();
    }

    @Test
    void a_disk_is_not_lost_while_its_node_is_unreachable_or_missing() {
        SetFixture silent = SetFixture.running(3).with(1, NodeFixture::silent);
        SetFixture absent = SetFixture.running(3).without(1);

        assertThat(silent.view().isGone(silent.voter(1))).isFalse();
        assertThat(absent.view().isGone(absent.voter(1))).isFalse();
    }

    @Test
    void the_recorded_master_is_serving_only_if_it_confirms_its_role_and_epoch() {
        assertThat(SetFixture.running(3).view().servingMaster()).isPresent();
        assertThat(SetFixture.running(3)
                        .with(0, node -> node.promised(2))
                        .view()
                        .servingMaster())
                .isEmpty();
        assertThat(SetFixture.running(3).with(0, node -> node.epoch = 2).view().servingMaster())
                .isEmpty();
        assertThat(SetFixture.running(3).with(0, NodeFixture::silent).view().servingMaster())
                .isEmpty();
    }

    @Test
    void a_replica_counts_as_synced_only_in_the_current_epoch() {
        SetFixture set = SetFixture.running(3);
        assertThat(set.view().isSynced(set.node(1).status())).isTrue();

        set.node(1).holds(0, 0);

        assertThat(set.view().isSynced(set.node(1).status())).isFalse();
    }

    @Test
    void only_the_master_and_its_synced_replicas_count_as_holding_the_data() {
        SetFixture set = SetFixture.running(3).with(2, node -> node.synced = false);

        assertThat(set.view().holders(set.groupOf(0, 1, 2))).isEqualTo(2);
    }

    @Test
    void a_rejected_command_is_remembered_for_the_retry_interval() {
        SetFixture set = SetFixture.running(3)
                .with(
                        1,
                        node -> node.refusal =
                                Optional.of(new RejectedCommand("FOLLOW", 1, "STALEEPOCH", SetFixture.NOW)));

        assertThat(set.view().wasRefusedLately(set.node(1).observed(), "FOLLOW"))
                .isTrue();
        assertThat(set.view().wasRefusedLately(set.node(1).observed(), "PEERS")).isFalse();
        assertThat(set.later(Deadlines.COMMAND_RETRY)
                        .view()
                        .wasRefusedLately(set.node(1).observed(), "FOLLOW"))
                .isFalse();
    }
}
