package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.ReadyState;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ViewBuilderTest {
    private static final Instant NOW = ViewFixture.NOW;
    private static final SetRecord RECORD = ViewFixture.atRest().view().record();

    private final FakeAnswers answers = new FakeAnswers();
    private final ViewBuilder view = new ViewBuilder(answers);

    @Test
    void combines_the_runtime_state_with_the_node_status() {
        RejectedCommand refusal = new RejectedCommand("FOLLOW", 1, "ERR no", NOW);
        answers.reports(ObservedNodeBuilder.replica(1));
        answers.refusals.put("cache-1", refusal);

        ObservedNode node = observe(NOW, process("cache-1", "a", true)).nodes().getFirst();

        assertThat(node)
                .isEqualTo(new ObservedNode(
                        "cache-1",
                        Optional.of(new Address("10.0.0.2", 6379)),
                        false,
                        new ReadyState(true, NOW),
                        NOW,
                        false,
                        "0123456789",
                        Optional.of(NodeRole.REPLICA),
                        answers.status("cache-1"),
                        Optional.of(refusal),
                        Optional.empty()));
    }

    @Test
    void records_when_a_node_was_first_seen_and_first_ready() {
        observe(NOW, process("cache-1", "a", false));
        observe(NOW.plusSeconds(1), process("cache-1", "a", true));

        ObservedNode node = only(NOW.plusSeconds(9), process("cache-1", "a", true));

        assertThat(node.seenSince()).isEqualTo(NOW);
        assertThat(node.readySince()).contains(NOW.plusSeconds(1));
    }

    @Test
    void one_unready_observation_resets_the_ready_time() {
        observe(NOW, process("cache-1", "a", true));
        observe(NOW.plusSeconds(1), process("cache-1", "a", false));

        assertThat(only(NOW.plusSeconds(2), process("cache-1", "a", true)).readySince())
                .contains(NOW.plusSeconds(2));
        assertThat(only(NOW.plusSeconds(3), process("cache-1", "a", false)).readySince())
                .isEmpty();
    }

    @Test
    void a_process_restart_resets_the_seen_and_ready_times() {
        observe(NOW, process("cache-1", "a", true));

        ObservedNode node = only(NOW.plusSeconds(5), process("cache-1", "b", true));

        assertThat(node.seenSince()).isEqualTo(NOW.plusSeconds(5));
        assertThat(node.readySince()).contains(NOW.plusSeconds(5));
    }

    @Test
    void a_node_that_disappears_and_returns_gets_a_new_first_seen_time() {
        observe(NOW, process("cache-1", "a", true));
        observe(NOW.plusSeconds(1));

        assertThat(only(NOW.plusSeconds(2), process("cache-1", "a", true)).seenSince())
                .isEqualTo(NOW.plusSeconds(2));
    }

    @Test
    void a_master_with_a_new_process_is_marked_as_restarted() {
        answers.reports(ObservedNodeBuilder.master(0));
        assertThat(only(NOW, process("cache-0", "a", true)).restarted()).isFalse();

        answers.reports(ObservedNodeBuilder.joining(0));

        assertThat(only(NOW.plusSeconds(1), process("cache-0", "b", false)).restarted())
                .isTrue();
        assertThat(only(NOW.plusSeconds(2), process("cache-0", "b", false)).restarted())
                .as("and stays so")
                .isTrue();
        assertThat(only(NOW.plusSeconds(3), process("cache-0", "c", false)).restarted())
                .as("whichever it is")
                .isTrue();
    }

    @Test
    void a_cached_status_of_the_old_process_does_not_hide_a_master_restart() {
        answers.reports(ObservedNodeBuilder.master(0));
        observe(NOW, process("cache-0", "a", true));

        // The runtime already reports the new process, while the link still has the old one's status.
        assertThat(only(NOW.plusMillis(5), process("cache-0", "b", false)).restarted())
                .isTrue();
        assertThat(only(NOW.plusMillis(10), process("cache-0", "b", false)).restarted())
                .isTrue();
    }

    @Test
    void a_master_whose_container_id_is_reported_late_has_not_restarted() {
        answers.reports(ObservedNodeBuilder.master(0));
        observe(NOW, process("cache-0", "pod/", false));
        observe(NOW.plusSeconds(1), process("cache-0", "pod/a", true));

        answers.facts.put(
                "cache-0",
                ObservedNodeBuilder.master(0).observed(NOW.plusSeconds(2)).status());

        assertThat(only(NOW.plusSeconds(2), process("cache-0", "pod/a", true)).restarted())
                .isFalse();
        assertThat(only(NOW.plusSeconds(3), process("cache-0", "pod/b", false)).restarted())
                .as("a real restart still counts")
                .isTrue();
    }

    @Test
    void repeated_observations_of_a_restarted_master_keep_its_seen_and_ready_times() {
        answers.reports(ObservedNodeBuilder.master(0));
        observe(NOW, process("cache-0", "a", true));
        answers.reports(ObservedNodeBuilder.joining(0));
        observe(NOW.plusSeconds(1), process("cache-0", "b", true));

        ObservedNode node = only(NOW.plusSeconds(4), process("cache-0", "b", true));

        assertThat(node.seenSince()).isEqualTo(NOW.plusSeconds(1));
        assertThat(node.readySince()).contains(NOW.plusSeconds(1));
    }

    @Test
    void a_restarted_master_that_is_reelected_is_no_longer_marked_as_restarted() {
        answers.reports(ObservedNodeBuilder.master(0));
        observe(NOW, process("cache-0", "a", true));
        answers.reports(ObservedNodeBuilder.master(0).ofEpoch(2));
        SetRecord later =
                RECORD.withMaster(new MasterRecord(ObservedNodeBuilder.master(0).voter(), 2), 1);

        assertThat(view.build(
                                List.of(process("cache-0", "b", true)),
                                Optional.empty(),
                                false,
                                later,
                                NOW.plusSeconds(1))
                        .nodes()
                        .getFirst()
                        .restarted())
                .isFalse();
    }

    @Test
    void a_restarted_replica_is_not_marked_as_a_restarted_master() {
        answers.reports(ObservedNodeBuilder.replica(1));
        observe(NOW, process("cache-1", "a", true));

        assertThat(only(NOW.plusSeconds(1), process("cache-1", "b", true)).restarted())
                .isFalse();
    }

    @Test
    void a_master_that_was_never_observed_does_not_count_as_restarted() {
        answers.reports(ObservedNodeBuilder.joining(0));

        assertThat(only(NOW, process("cache-0", "b", true)).restarted()).isFalse();
    }

    @Test
    void a_node_that_reports_an_impossible_epoch_has_an_unknown_status() {
        // If this epoch were trusted, the next election would exceed it and every other node would reject that.
        answers.reports(ObservedNodeBuilder.replica(1).ofEpoch(Long.MAX_VALUE - 1));

        assertThat(only(NOW, process("cache-1", "a", true)).status())
                .isEqualTo(new Observation.Unknown<>(
                        "it reports epoch 9223372036854775806, which this set can't have reached", NOW));
    }

    @Test
    void the_master_endpoint_timestamp_changes_only_when_the_target_pod_changes() {
        assertThat(routedTo("cache-0", NOW)).isEqualTo(new MasterEndpoint("cache-0", NOW));
        assertThat(routedTo("cache-0", NOW.plusSeconds(9))).isEqualTo(new MasterEndpoint("cache-0", NOW));
        assertThat(routedTo("cache-1", NOW.plusSeconds(9)))
                .isEqualTo(new MasterEndpoint("cache-1", NOW.plusSeconds(9)));
    }

    private MasterEndpoint routedTo(String node, Instant now) {
        return view.build(List.of(), Optional.of(node), true, RECORD, now)
                .endpoint()
                .orElseThrow();
    }

    private ObservedSet observe(Instant now, RuntimeNode... nodes) {
        return view.build(List.of(nodes), Optional.empty(), false, RECORD, now);
    }

    private ObservedNode only(Instant now, RuntimeNode node) {
        return observe(now, node).nodes().getFirst();
    }

    private static RuntimeNode process(String name, String incarnation, boolean ready) {
        return new RuntimeNode(
                name,
                Optional.of(new Address("10.0.0.2", 6379)),
                false,
                ready,
                incarnation,
                "0123456789",
                Optional.of(NodeRole.REPLICA),
                Optional.empty());
    }

    /// The latest replies of the data nodes.
    private static final class FakeAnswers implements ViewBuilder.Answers {
        final Map<String, Observation<NodeStatus>> facts = new HashMap<>();
        final Map<String, RejectedCommand> refusals = new HashMap<>();

        void reports(ObservedNodeBuilder node) {
            facts.put(node.name(), node.observed(NOW).status());
        }

        @Override
        public Observation<NodeStatus> status(String node) {
            return facts.getOrDefault(node, new Observation.Unknown<>("not asked", NOW));
        }

        @Override
        public Optional<RejectedCommand> refusal(String node) {
            return Optional.ofNullable(refusals.get(node));
        }
    }
}
