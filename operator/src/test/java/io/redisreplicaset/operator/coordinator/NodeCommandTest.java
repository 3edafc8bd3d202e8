package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that the commands match docs/development/node-protocol.md exactly.
final class NodeCommandTest {
    private static final String SET_ID = "2f6c0f3e";
    private static final Address ADDRESS = new Address("10.0.0.1", 6379);

    @Test
    void encodes_the_status_command() {
        assertThat(NodeCommand.STATUS.words()).containsExactly("REPLICASET", "STATUS");
    }

    @Test
    void encodes_the_fence_command() {
        NodeCommand command = NodeCommand.fence(SET_ID, "operator-1", new Action.Fence("cache-1", 7));

        assertThat(command.words()).containsExactly("REPLICASET", "FENCE", SET_ID, "7", "operator-1");
        assertThat(command.name()).isEqualTo("FENCE");
        assertThat(command.epoch()).isEqualTo(7);
    }

    @Test
    void encodes_the_promote_command() {
        NodeCommand command = NodeCommand.promote(
                SET_ID,
                "operator-1",
                new Action.Promote("cache-1", 7, 2, List.of("disk-0", "disk-1", "disk-2"), false, false));

        assertThat(command.words())
                .containsExactly("REPLICASET", "PROMOTE", SET_ID, "7", "operator-1", "2", "disk-0", "disk-1", "disk-2");
        assertThat(command.epoch()).isEqualTo(7);
    }

    @Test
    void the_promote_command_ends_with_the_unproven_flag_if_set() {
        Action.Promote promote = new Action.Promote("cache-1", 7, 1, List.of("disk-1"), true, false);

        assertThat(NodeCommand.promote(SET_ID, "operator-1", promote).words()).endsWith("disk-1", "UNPROVEN");
    }

    @Test
    void a_closed_promotion_has_its_flag_before_the_unproven_one() {
        Action.Promote promote = new Action.Promote("cache-1", 7, 1, List.of("disk-1"), true, true);

        assertThat(NodeCommand.promote(SET_ID, "operator-1", promote).words())
                .endsWith("disk-1", "YIELDED", "UNPROVEN");
    }

    @Test
    void encodes_the_follow_command() {
        NodeCommand command = NodeCommand.follow(SET_ID, new Action.Follow("cache-1", 7, "cache-0", ADDRESS));

        assertThat(command.words()).containsExactly("REPLICASET", "FOLLOW", SET_ID, "7", "10.0.0.1", "6379");
        assertThat(command.epoch()).isEqualTo(7);
    }

    @Test
    void encodes_the_pause_command() {
        NodeCommand command = NodeCommand.pause(SET_ID, new Action.Pause("cache-1", 5000));

        assertThat(command.words()).containsExactly("REPLICASET", "PAUSE", SET_ID, "5000");
        assertThat(command.epoch()).as("it names none").isZero();
    }

    @Test
    void encodes_the_peers_command() {
        NodeCommand command = NodeCommand.peers(
                SET_ID,
                new Action.Peers(
                        "cache-1",
                        List.of(
                                new Action.Peer("cache-0", ADDRESS),
                                new Action.Peer("cache-2", new Address("node-2.example", 7000)))));

        assertThat(command.words())
                .containsExactly(
                        "REPLICASET",
                        "PEERS",
                        SET_ID,
                        "cache-0",
                        "10.0.0.1",
                        "6379",
                        "cache-2",
                        "node-2.example",
                        "7000");
    }

    @Test
    void a_node_without_peers_is_sent_an_empty_list() {
        assertThat(NodeCommand.peers(SET_ID, new Action.Peers("cache-0", List.of()))
                        .words())
                .containsExactly("REPLICASET", "PEERS", SET_ID);
    }

    @Test
    void every_command_except_peers_expects_a_status_reply() {
        assertThat(NodeCommand.STATUS.isAnsweredWithStatus()).isTrue();
        assertThat(NodeCommand.fence(SET_ID, "x", new Action.Fence("cache-1", 7))
                        .isAnsweredWithStatus())
                .isTrue();
        assertThat(NodeCommand.promote(SET_ID, "x", new Action.Promote("cache-1", 7, 1, List.of("d"), false, false))
                        .isAnsweredWithStatus())
                .isTrue();
        assertThat(NodeCommand.follow(SET_ID, new Action.Follow("cache-1", 7, "cache-0", ADDRESS))
                        .isAnsweredWithStatus())
                .isTrue();
        assertThat(NodeCommand.pause(SET_ID, new Action.Pause("cache-1", 0)).isAnsweredWithStatus())
                .isTrue();
        assertThat(NodeCommand.peers(SET_ID, new Action.Peers("cache-1", List.of()))
                        .isAnsweredWithStatus())
                .isFalse();
    }
}
