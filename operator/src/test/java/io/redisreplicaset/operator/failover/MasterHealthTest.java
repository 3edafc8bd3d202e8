package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.failover.MasterHealth.Verdict;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the evidence required to declare a master dead, for one, two, three and five voters.
final class MasterHealthTest {
    private static final Duration OLD = Duration.ofHours(1);

    private static Verdict judge(SetFixture set) {
        return MasterHealth.judge(set.view(), OLD, Set.of());
    }

    private static boolean isDead(SetFixture set) {
        return judge(set) instanceof Verdict.Dead;
    }

    private static boolean isSuspected(SetFixture set) {
        return judge(set) instanceof Verdict.Suspected;
    }

    /// The voter's connection to the master was closed a moment ago.
    private static SetFixture losesConnection(SetFixture set, int... voters) {
        for (int voter : voters) {
            set.node(voter).reportsPeer(0, false, 100);
        }
        return set;
    }

    private static SetFixture missesHeartbeatsFor(SetFixture set, long millis, int... voters) {
        for (int voter : voters) {
            set.node(voter).reportsPeer(0, true, millis);
        }
        return set;
    }

    private static SetFixture unready(SetFixture set) {
        return set.with(0, node -> node.readySince = Optional.empty());
    }

    // ------------------------------------------------------------------ the master's own status

    @Test
    void a_master_that_all_voters_reach_is_healthy() {
        for (int voters : new int[] {1, 2, 3, 5}) {
            assertThat(judge(SetFixture.running(voters))).isEqualTo(new Verdict.Healthy());
        }
    }

    @Test
    void a_new_set_is_reported_as_having_no_master() {
        assertThat(judge(SetFixture.newlyCreated(3))).isEqualTo(new Verdict.Vacant("the set has no master yet"));
    }

    @Test
    void a_restarted_master_that_reports_the_joining_role_counts_as_absent_immediately() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::startedAgain);

        assertThat(judge(set))
                .isEqualTo(new Verdict.Vacant("cache-0 reports that it is joining and not master of epoch 1"));
    }

    @Test
    void a_fenced_master_counts_as_absent() {
        assertThat(judge(SetFixture.running(3).with(0, node -> node.promised(2))))
                .isInstanceOf(Verdict.Vacant.class);
    }

    @Test
    void a_master_in_another_epoch_than_the_recorded_one_counts_as_absent() {
        assertThat(judge(SetFixture.running(3).with(0, node -> node.epoch = 3))).isInstanceOf(Verdict.Vacant.class);
    }

    @Test
    void a_master_that_returns_on_a_new_disk_counts_as_absent() {
        assertThat(judge(SetFixture.running(3).with(0, NodeFixture::onNewDisk)))
                .isEqualTo(new Verdict.Vacant("cache-0 restarted with a different disk"));
    }

    // ------------------------------------------------------------------ three or more voters

    @Test
    void an_unready_master_that_its_replicas_reach_is_only_suspected() {
        assertThat(isSuspected(unready(SetFixture.running(3)))).isTrue();
        assertThat(isSuspected(SetFixture.running(3).with(0, node -> node.deleting = true)))
                .isTrue();
        assertThat(isSuspected(SetFixture.running(3).with(0, node -> node.restarted = true)))
                .isTrue();
    }

    @Test
    void restarted_replicas_get_twice_the_timeout_for_the_first_reply_of_an_unready_master() {
        SetFixture set = unready(SetFixture.running(3).async());
        set.node(1).reportsPeer(0, false, -1);
        set.node(2).reportsPeer(0, false, -1);
        CoordinatorState memory = StepUnderTest.watching(set);

        set.node(1).seenSince = SetFixture.NOW.minusMillis(3_999);
        set.node(2).seenSince = SetFixture.NOW.minusMillis(3_999);
        assertThat(MasterHealth.judge(set.view(), memory)).isInstanceOf(Verdict.Suspected.class);

        set.node(1).seenSince = SetFixture.NOW.minusMillis(4_000);
        set.node(2).seenSince = SetFixture.NOW.minusMillis(4_000);
        assertThat(MasterHealth.judge(set.view(), memory)).isInstanceOf(Verdict.Dead.class);
    }

    @Test
    void the_time_that_restarted_replicas_spend_loading_does_not_count_against_the_master() {
        SetFixture set = unready(SetFixture.running(3).async());
        CoordinatorState memory = StepUnderTest.watching(set);
        for (int voter = 1; voter <= 2; voter++) {
            NodeFixture node = set.node(voter).reportsPeer(0, false, -1);
            node.readySince = Optional.empty();
            node.linkStatus = LinkStatus.DOWN;
            node.linkDownMillis = 100;
        }
        assertThat(MasterHealth.judge(set.view(), memory)).isInstanceOf(Verdict.Suspected.class);

        set.node(1).linkDownMillis = 4_000;
        set.node(2).linkDownMillis = 4_000;
        assertThat(MasterHealth.judge(set.view(), memory)).isInstanceOf(Verdict.Dead.class);
    }

    @Test
    void a_master_that_only_the_operator_cannot_reach_is_only_suspected() {
        assertThat(isSuspected(SetFixture.running(3).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void an_unready_unresponsive_master_that_a_majority_reaches_is_only_suspected() {
        assertThat(isSuspected(unready(SetFixture.running(3)).with(0, NodeFixture::silent)))
                .isTrue();
        assertThat(isSuspected(
                        losesConnection(unready(SetFixture.running(3)), 1).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void an_unready_master_is_dead_if_most_other_voters_report_it_down() {
        assertThat(isDead(losesConnection(unready(SetFixture.running(3)), 1, 2)))
                .isTrue();
    }

    @Test
    void an_unresponsive_master_is_dead_if_most_other_voters_report_it_down() {
        assertThat(isDead(losesConnection(SetFixture.running(3), 1, 2).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void missed_heartbeats_count_as_a_down_report_only_after_the_detection_timeout() {
        SetFixture silent = SetFixture.running(3).with(0, NodeFixture::silent);

        assertThat(isDead(missesHeartbeatsFor(silent, 2_000, 1, 2))).isFalse();
        assertThat(isDead(missesHeartbeatsFor(silent, 2_001, 1, 2))).isTrue();
    }

    @Test
    void with_five_voters_three_must_report_the_master_down() {
        assertThat(isDead(losesConnection(SetFixture.running(5), 1, 2).with(0, NodeFixture::silent)))
                .isFalse();
        assertThat(isDead(losesConnection(SetFixture.running(5), 1, 2, 3).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void unreachable_voters_do_not_lower_the_number_of_down_reports_needed() {
        SetFixture set = losesConnection(SetFixture.running(5), 1, 2, 3).with(0, NodeFixture::silent);
        set.node(2).silent();
        set.node(3).silent();

        assertThat(isDead(set)).isFalse();
    }

    @Test
    void a_down_report_from_a_non_voter_is_ignored() {
        SetFixture set = losesConnection(SetFixture.running(3).learner(3), 1).with(0, NodeFixture::silent);
        set.node(3).reportsPeer(0, false, 5_000);

        assertThat(isDead(set)).isFalse();
    }

    @Test
    void a_master_that_its_replicas_report_down_for_twice_the_detection_timeout_is_dead() {
        assertThat(isSuspected(missesHeartbeatsFor(SetFixture.running(3), 3_999, 1, 2)))
                .isTrue();
        assertThat(isDead(missesHeartbeatsFor(SetFixture.running(3), 4_000, 1, 2)))
                .isTrue();
    }

    @Test
    void heartbeats_missed_before_the_promotion_do_not_count_against_a_responsive_master() {
        SetFixture set = missesHeartbeatsFor(SetFixture.running(3), 60_000, 1, 2);

        assertThat(MasterHealth.judge(set.view(), Duration.ofMillis(3_999), Set.of()))
                .isInstanceOf(Verdict.Suspected.class);
        assertThat(MasterHealth.judge(set.view(), Duration.ofSeconds(4), Set.of()))
                .isInstanceOf(Verdict.Dead.class);
    }

    @Test
    void a_replication_link_that_is_down_for_the_detection_timeout_counts_as_a_down_report() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent);
        for (int voter : new int[] {1, 2}) {
            set.node(voter).linkStatus = LinkStatus.DOWN;
            set.node(voter).linkDownMillis = 2_000;
        }
        assertThat(isDead(set)).isFalse();

        set.node(1).linkDownMillis = 2_001;
        set.node(2).linkDownMillis = 2_001;

        assertThat(isDead(set)).isTrue();
    }

    @Test
    void a_broken_link_to_another_replica_does_not_count_against_the_master() {
        SetFixture set = SetFixture.running(3).chain().with(0, NodeFixture::silent);
        set.node(1).linkStatus = LinkStatus.DOWN;
        set.node(1).linkDownMillis = 10_000;
        set.node(2).upstream = Optional.of(SetFixture.address(1).toString());
        set.node(2).linkStatus = LinkStatus.DOWN;
        set.node(2).linkDownMillis = 10_000;

        assertThat(isDead(set)).isFalse();
    }

    @Test
    void reports_how_long_the_master_was_silent_according_to_the_voters() {
        SetFixture set = losesConnection(SetFixture.running(3), 1).with(0, NodeFixture::silent);
        set.node(2).reportsPeer(0, false, 400);

        assertThat(judge(set))
                .isEqualTo(new Verdict.Dead("cache-0: 2 of 2 other voters cannot reach it, it does not answer", 100));
    }

    // ------------------------------------------------------------------ voters that never reached the master

    @Test
    void a_voter_that_started_after_the_master_died_can_confirm_that_it_is_down() {
        SetFixture set = losesConnection(SetFixture.running(3), 1).with(0, NodeFixture::silent);
        set.node(2).startedAgain();
        set.node(2).reportsPeer(0, false, -1);

        assertThat(isDead(set)).isTrue();
    }

    @Test
    void a_chained_replica_that_never_reached_the_master_can_confirm_that_it_is_down() {
        SetFixture set = losesConnection(SetFixture.running(3).chain(), 1).with(0, NodeFixture::silent);
        set.node(2).upstream = Optional.of(SetFixture.address(1).toString());
        set.node(2).reportsPeer(0, false, -1);

        assertThat(isDead(set)).isTrue();
    }

    @Test
    void freshly_started_voters_do_not_count_against_a_responsive_master() {
        SetFixture set = SetFixture.running(3);
        for (int voter : new int[] {1, 2}) {
            set.node(voter).startedAgain();
            set.node(voter).peers.clear();
        }

        assertThat(judge(set)).isEqualTo(new Verdict.Healthy());
    }

    @Test
    void an_unready_master_that_no_voter_has_contacted_yet_is_only_suspected() {
        SetFixture set = unready(SetFixture.running(3));
        for (int voter : new int[] {1, 2}) {
            set.node(voter).linkStatus = LinkStatus.DOWN;
            set.node(voter).linkDownMillis = 100;
            set.node(voter).reportsPeer(0, false, -1);
        }

        assertThat(isSuspected(set)).isTrue();
    }

    @Test
    void a_replication_link_that_is_up_overrides_missing_heartbeats() {
        SetFixture set = losesConnection(SetFixture.running(3), 1).with(0, NodeFixture::silent);
        set.node(2).reportsPeer(0, false, -1);

        assertThat(isDead(set)).isFalse();
    }

    @Test
    void a_master_whose_pod_does_not_exist_is_dead_without_down_reports() {
        assertThat(isDead(SetFixture.running(3).without(0))).isTrue();
        assertThat(isDead(SetFixture.running(2).without(0))).isTrue();
        assertThat(isDead(SetFixture.running(1).without(0))).isTrue();
    }

    // ------------------------------------------------------------------ one or two voters

    @Test
    void with_two_voters_a_master_is_dead_only_if_reported_down_unready_and_unresponsive() {
        SetFixture voted = losesConnection(SetFixture.running(2), 1);
        assertThat(isDead(voted)).isFalse();
        assertThat(isDead(unready(losesConnection(SetFixture.running(2), 1)))).isFalse();
        assertThat(isDead(losesConnection(SetFixture.running(2), 1).with(0, NodeFixture::silent)))
                .isFalse();

        assertThat(isDead(unready(losesConnection(SetFixture.running(2), 1)).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void with_two_voters_a_down_report_alone_never_marks_the_master_dead() {
        assertThat(isDead(missesHeartbeatsFor(SetFixture.running(2), 60_000, 1)))
                .isFalse();
    }

    @Test
    void with_two_voters_a_master_is_not_dead_while_its_replica_reaches_it() {
        assertThat(isDead(unready(SetFixture.running(2)).with(0, NodeFixture::silent)))
                .isFalse();
    }

    @Test
    void a_single_node_master_is_dead_if_it_is_both_unready_and_unresponsive() {
        assertThat(isDead(unready(SetFixture.running(1)))).isFalse();
        assertThat(isDead(SetFixture.running(1).with(0, NodeFixture::silent))).isFalse();

        assertThat(isDead(unready(SetFixture.running(1)).with(0, NodeFixture::silent)))
                .isTrue();
    }

    @Test
    void a_dead_master_is_detected_before_the_initial_voter_list_is_committed() {
        SetFixture set = losesConnection(SetFixture.running(3), 1, 2).with(0, NodeFixture::silent);
        set.record(record -> record.withVoters(VoterGroup.NONE, Optional.of(set.groupOf(0, 1, 2))));

        assertThat(isDead(set)).isTrue();
    }
}
