package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class UpstreamsTest {
    private static Map<String, String> upstreams(SetFixture set) {
        ClusterView view = set.view();
        ObservedNode master = view.observed()
                .node(view.record().master().orElseThrow().node().name())
                .orElseThrow();
        Map<String, String> names = new LinkedHashMap<>();
        new Upstreams(view, master).byName().forEach((name, upstream) -> names.put(name, upstream.name()));
        return names;
    }

    /// 0 ─► 1 ─► 2 ─► 3
    private static SetFixture chainOfFour() {
        SetFixture set = SetFixture.running(4).chain();
        set.node(2).upstream = Optional.of(SetFixture.address(1).toString());
        set.node(3).upstream = Optional.of(SetFixture.address(2).toString());
        return set;
    }

    @Test
    void in_a_star_all_replicas_follow_the_master() {
        assertThat(upstreams(SetFixture.running(3))).isEqualTo(Map.of("cache-1", "cache-0", "cache-2", "cache-0"));
    }

    @Test
    void in_a_chain_each_replica_follows_its_predecessor() {
        assertThat(upstreams(chainOfFour()))
                .isEqualTo(Map.of("cache-1", "cache-0", "cache-2", "cache-1", "cache-3", "cache-2"));
    }

    @Test
    void a_replica_with_mismatched_data_feeds_no_other() {
        SetFixture set = chainOfFour();
        set.mismatched = Set.of("cache-2");

        assertThat(upstreams(set)).containsEntry("cache-3", "cache-1");
    }

    @Test
    void a_chain_starts_at_the_master_regardless_of_its_ordinal() {
        SetFixture set = chainOfFour()
                .record(record -> record.withMaster(new MasterRecord(new Voter("disk-2", "cache-2"), 1), 1));
        set.node(0).asReplicaIn(1, 2);
        set.node(2).asMasterOf(1, set.groupOf(0, 1, 2, 3));

        assertThat(upstreams(set)).isEqualTo(Map.of("cache-0", "cache-2", "cache-1", "cache-0", "cache-3", "cache-1"));
    }

    @Test
    void a_node_that_does_not_answer_is_left_out_of_the_chain() {
        SetFixture set = chainOfFour().with(1, NodeFixture::silent);

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0").containsEntry("cache-3", "cache-2");
    }

    @Test
    void a_terminating_node_is_not_used_as_upstream() {
        SetFixture set = chainOfFour().with(1, node -> node.deleting = true);

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");
    }

    @Test
    void a_node_being_scaled_away_is_not_used_as_upstream() {
        SetFixture set = chainOfFour();
        set.replicas = 2;

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1").containsEntry("cache-3", "cache-1");
    }

    @Test
    void a_replica_that_is_catching_up_stays_the_upstream_of_its_sub_replicas() {
        SetFixture set = chainOfFour().with(1, node -> node.synced = false);

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
    }

    @Test
    void a_replica_disconnected_for_the_detection_timeout_is_not_used_as_upstream() {
        SetFixture set = chainOfFour().with(1, node -> node.synced = false);
        set.node(1).linkDownMillis = SetFixture.TIMEOUT.toMillis() - 300;
        ClusterView view = set.view();
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
        assertThat(new Upstreams(view, view.observed().nodes().getFirst()).nextCheck())
                .contains(new Action.WaitUntil(set.now.plusMillis(300), "waiting for a node to get its link back"));

        set.later(Duration.ofMillis(300));

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0").containsEntry("cache-3", "cache-2");
    }

    @Test
    void a_replica_that_misses_heartbeats_is_not_used_as_upstream_even_if_its_link_is_up() {
        SetFixture set = chainOfFour().with(1, node -> node.reportsPeer(0, true, SetFixture.TIMEOUT.toMillis()));
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");

        set.node(2).upstream = Optional.of(SetFixture.address(0).toString());
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");
    }

    @Test
    void a_replica_that_cannot_apply_the_replication_stream_is_not_used_as_upstream() {
        SetFixture set = chainOfFour()
                .with(1, node -> node.synced = false)
                .with(1, node -> node.upstreamError = "could not apply 'hset' of its master");

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");
    }

    @Test
    void a_replica_becomes_an_upstream_only_when_synced_and_stable() {
        SetFixture set = chainOfFour();
        set.node(2).upstream = Optional.of(SetFixture.address(0).toString());
        set.node(1).synced = false;
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");

        set.node(1).synced = true;
        set.node(1).readySince =
                Optional.of(SetFixture.NOW.minus(Deadlines.STABLE).plusMillis(1));
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");

        set.later(Duration.ofMillis(1));
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
    }

    /// A chain in which node 2 bypassed node 1 and still replicates from the master, although node 1 is back.
    private static SetFixture bypassed() {
        return SetFixture.running(3).chain();
    }

    private static List<Action> plan(SetFixture set) {
        ClusterView view = set.view();
        return TopologyPlanner.plan(view, view.observed().nodes().getFirst()).actions();
    }

    @Test
    void a_node_is_reattached_to_its_planned_upstream_only_when_their_offsets_are_close() {
        SetFixture set = bypassed().with(2, node -> node.offset = 5_000_000);
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");

        set.node(1).offset = 9_000_000;
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");

        set.node(1).offset = 4_999_000;
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
    }

    @Test
    void a_replica_is_reattached_only_after_it_and_its_planned_upstream_were_polled_together() {
        SetFixture set = bypassed().later(Duration.ofMillis(400));
        set.node(1).askedAt = set.now;
        assertThat(plan(set))
                .containsExactly(new Action.WaitUntil(
                        SetFixture.NOW.plusSeconds(1), "waiting for cache-1 and cache-2 to reach the same offset"));

        set.later(Duration.ofMillis(600));
        assertThat(plan(set)).contains(new Action.PollStatus("cache-1"), new Action.PollStatus("cache-2"));

        set.node(1).askedAt = set.now;
        set.node(2).askedAt = set.now.plusMillis(1);
        assertThat(plan(set)).contains(new Action.Follow("cache-2", 1, "cache-1", SetFixture.address(1)));
    }

    @Test
    void a_node_catches_up_before_it_is_reattached_to_its_planned_upstream() {
        assertThat(upstreams(bypassed().with(2, node -> node.synced = false))).containsEntry("cache-2", "cache-0");
    }

    @Test
    void a_node_finishes_its_full_sync_before_it_is_reattached_to_its_planned_upstream() {
        SetFixture set = bypassed().with(2, node -> node.synced = false);
        set.node(2).linkStatus = LinkStatus.SYNC;
        set.node(2).linkDownMillis = 30_000;

        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");
    }

    @Test
    void a_full_sync_from_an_unreachable_node_is_not_waited_for() {
        SetFixture set = bypassed().with(2, node -> node.synced = false);
        set.node(2).linkStatus = LinkStatus.SYNC;
        set.node(2).linkDownMillis = 30_000;

        set.node(2).reportsPeer(0, false, SetFixture.TIMEOUT.toMillis() - 300);
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-0");
        assertThat(plan(set))
                .contains(new Action.WaitUntil(set.now.plusMillis(300), "waiting for a node to get its link back"));

        set.node(2).reportsPeer(0, true, SetFixture.TIMEOUT.toMillis());
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
    }

    @Test
    void a_node_with_a_broken_link_is_reattached_to_its_planned_upstream_immediately() {
        SetFixture set = bypassed().with(1, node -> node.offset = 5_000_000);
        set.node(2).reportsPeer(0, true, SetFixture.TIMEOUT.toMillis());
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");

        set.node(2).reportsPeer(0, true, 50).synced = false;
        set.node(2).linkStatus = LinkStatus.DOWN;
        assertThat(upstreams(set)).containsEntry("cache-2", "cache-1");
    }

    private static SetFixture tree(int nodes) {
        SetFixture set = SetFixture.running(nodes);
        set.topology = TopologyType.TREE;
        return set;
    }

    /// The ordinals of the replicas' upstreams.
    private static String shape(SetFixture set) {
        return String.join(" ", upstreams(set).values()).replace("cache-", "");
    }

    @Test
    void a_tree_is_filled_level_by_level() {
        SetFixture set = tree(9);
        assertThat(shape(set)).isEqualTo("0 0 1 1 2 2 3 3");

        set.maxFanOut = 3;
        assertThat(shape(set)).isEqualTo("0 0 0 1 1 1 2 2");
    }

    @Test
    void only_the_replicas_of_a_failed_node_move_up_the_tree() {
        assertThat(shape(tree(9).with(3, NodeFixture::silent))).isEqualTo("0 0 1 1 2 2 1 1");
        assertThat(shape(tree(9).without(1))).isEqualTo("0 0 0 2 2 3 3");
    }

    @Test
    void a_fenced_node_is_not_used_as_upstream() {
        SetFixture set = tree(7);
        set.fenced = Set.of("cache-2");

        assertThat(shape(set)).isEqualTo("0 0 1 1 0 0");
    }

    @Test
    void the_tree_is_replanned_when_a_node_has_become_stable() {
        ClusterView view = tree(7).with(1, node -> node.readySince = Optional.of(SetFixture.NOW))
                .view();

        assertThat(TopologyPlanner.plan(view, view.observed().nodes().getFirst())
                        .actions())
                .contains(
                        new Action.WaitUntil(SetFixture.NOW.plus(Deadlines.STABLE), "waiting for a node to be stable"));
    }
}
