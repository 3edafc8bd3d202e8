package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VolumeChangeTest {
    private static final Set<String> ALL = Set.of("cache-0", "cache-1", "cache-2");

    private static MemberChanges replacing(Set<String> nodes) {
        return new MemberChanges(Set.of(), nodes, Set.of(), Optional.empty());
    }

    private static SetFixture changing(int nodes, MemberChanges changes) {
        SetFixture set = SetFixture.running(nodes);
        set.changes = changes;
        return set.record(record -> record.withUpdatingTo(Optional.of(SetFixture.REVISION)));
    }

    private static SetFixture votingWithout2(SetFixture set) {
        return set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.empty()));
    }

    private static Plan plan(SetFixture set) {
        ClusterView view = set.view();
        return RollingUpdate.plan(view, view.observed().node("cache-0").orElseThrow());
    }

    private static List<Action> deletions(SetFixture set) {
        return Stream.concat(BrokenNodes.replacements(set.view()).stream(), plan(set).actions().stream())
                .filter(Action.DeleteNode.class::isInstance)
                .toList();
    }

    @Test
    void a_replica_loses_its_vote_before_its_volume_in_every_durability_mode() {
        for (SetFixture set :
                List.of(changing(3, replacing(ALL)), changing(3, replacing(ALL)).async())) {
            assertThat(deletions(set)).isEmpty();
            assertThat(plan(set).request())
                    .containsInstanceOf(EpochChangeRequest.ChangeVoters.class)
                    .map(request -> ((EpochChangeRequest.ChangeVoters) request).group())
                    .contains(set.groupOf(0, 1));

            assertThat(deletions(votingWithout2(set)))
                    .containsExactly(new Action.DeleteNode("cache-2", "it gets a new volume", true));
        }
    }

    @Test
    void the_master_hands_over_before_it_gives_up_its_volume() {
        SetFixture set = changing(3, replacing(Set.of("cache-0")));

        assertThat(deletions(set)).isEmpty();
        assertThat(plan(set).request()).containsInstanceOf(EpochChangeRequest.Switchover.class);
    }

    @Test
    void no_volume_is_given_up_while_another_member_is_down() {
        SetFixture set = votingWithout2(changing(3, replacing(ALL))).killed(1);

        assertThat(deletions(set)).isEmpty();
    }

    @Test
    void a_pod_that_cannot_start_is_not_restarted_for_its_volume_alone() {
        SetFixture set = changing(3, replacing(ALL)).killed(1).killed(2);
        set.unstarted = Set.of("cache-1", "cache-2");

        assertThat(BrokenNodes.replacements(set.later(Duration.ofHours(1)).view()))
                .isEmpty();
    }

    @Test
    void a_volume_that_cannot_hold_the_data_halts_the_change_before_it_touches_a_member() {
        var limit = Optional.of(new MemberChanges.VolumeLimit("100Mi", 50L << 20));
        for (int nodes : List.of(1, 3)) {
            SetFixture set = changing(nodes, new MemberChanges(Set.of(), ALL, Set.of(), limit))
                    .with(0, node -> node.memory = new NodeStatus.Memory(51L << 20, 0, Optional.empty()));

            assertThat(plan(set).request()).isEmpty();
            assertThat(set.view().intent().replicas()).isEqualTo(nodes);
            assertThat(plan(set).actions())
                    .contains(new Action.DeferStop(
                            "the update waits: a volume of 100Mi can save 50 MiB of data, which is less than the"
                                    + " master's used_memory. Raise spec.persistence.size, or delete keys",
                            true));
        }
    }

    @Test
    void a_set_of_one_gets_a_stand_in_until_its_data_node_is_replaced() {
        Set<String> first = Set.of("cache-0");
        for (MemberChanges changes : List.of(
                replacing(first),
                new MemberChanges(first, Set.of(), Set.of(), Optional.empty()),
                new MemberChanges(Set.of(), Set.of(), first, Optional.empty()))) {
            SetFixture set = changing(1, changes).async().with(0, node -> node.revision = "r0");
            assertThat(TopologyPlanner.alwaysSafeActions(set.view()))
                    .contains(new Action.CreateNode("cache-1", SetFixture.REVISION));
            assertThat(deletions(set)).isEmpty();

            set.learner(1).changes = MemberChanges.NONE;
            assertThat(set.view().intent().wants("cache-1")).isFalse();
        }
    }

    @Test
    void a_stand_in_stays_desired_while_it_is_the_only_voter() {
        SetFixture set = changing(2, MemberChanges.NONE).async().without(0);
        set.replicas = 1;
        set.record(record ->
                record.withVoters(set.groupOf(1), Optional.empty()).withMaster(new MasterRecord(set.voter(1), 2), 1));

        assertThat(set.view().intent().wants("cache-1")).isTrue();
    }

    @Test
    void a_corrected_spec_reaches_a_broken_pod_while_a_new_pvc_is_refused() {
        SetFixture set = changing(3, replacing(ALL)).killed(2);
        set.revision = "r2";
        set.unstarted = Set.of("cache-2");
        set.rolloutGates =
                new RolloutGates(true, Duration.ZERO, 0, Optional.of(new RolloutGates.Hold.VolumeRefused("quota")));

        assertThat(BrokenNodes.replacements(set.later(Duration.ofHours(1)).view()))
                .singleElement()
                .isInstanceOfSatisfying(
                        Action.DeleteNode.class,
                        delete -> assertThat(delete.replacesVolume()).isFalse());
    }

    @Test
    void a_refused_dry_run_creates_no_stand_in_and_removes_none() {
        SetFixture set = changing(1, replacing(Set.of("cache-0"))).async();
        set.rolloutGates = new RolloutGates(true, Duration.ZERO, 0, Optional.of(new RolloutGates.Hold.Refused("no")));

        assertThat(set.view().intent().replicas()).isEqualTo(1);
        assertThat(set.learner(1).view().intent().replicas()).isEqualTo(2);
    }

    @Test
    void members_that_have_no_volume_yet_are_not_stopped_together() {
        ClusterView view = changing(3, new MemberChanges(ALL, Set.of(), Set.of(), Optional.empty()))
                .view();

        assertThat(new StopCheck(view).ofAll(view.observed().node("cache-0").orElseThrow()))
                .hasValueSatisfying(objection -> {
                    assertThat(objection.needsUser()).isTrue();
                    assertThat(objection.why()).contains("has no volume yet");
                });
        assertThat(new StopCheck(view).ofRest()).isPresent();
    }
}
