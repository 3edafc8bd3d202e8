package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.topology.model.Action;
import java.util.ArrayList;
import java.util.List;

/// A `REPLICASET` control command that the operator sends to a data node.
///
/// @param name the subcommand, such as `PROMOTE`
/// @param epoch the epoch that the command belongs to, or 0 if it has none
record NodeCommand(String name, long epoch, List<String> words) {
    static final NodeCommand STATUS = new NodeCommand("STATUS", 0, List.of("REPLICASET", "STATUS"));

    NodeCommand {
        words = List.copyOf(words);
    }

    static NodeCommand fence(String setId, String coordinator, Action.Fence fence) {
        List<String> arguments = new ArrayList<>(List.of(setId, String.valueOf(fence.epoch()), coordinator));
        fence.nextPermit().ifPresent(permit -> {
            arguments.add(String.valueOf(permit.limit()));
            arguments.add(permit.durability().directive());
            arguments.addAll(permit.voters());
        });
        return of("FENCE", fence.epoch(), arguments);
    }

    static NodeCommand promote(String setId, String coordinator, Action.Promote promote) {
        List<String> arguments = new ArrayList<>(
                List.of(setId, String.valueOf(promote.epoch()), coordinator, String.valueOf(promote.writeQuorum())));
        arguments.addAll(promote.voters());
        if (promote.isClosed()) {
            arguments.add("YIELDED");
        }
        if (promote.isUnproven()) {
            arguments.add("UNPROVEN");
        }
        return of("PROMOTE", promote.epoch(), arguments);
    }

    static NodeCommand follow(String setId, Action.Follow follow) {
        return of(
                "FOLLOW",
                follow.epoch(),
                List.of(
                        setId,
                        String.valueOf(follow.epoch()),
                        follow.address().host(),
                        String.valueOf(follow.address().port())));
    }

    static NodeCommand expect(String setId, Action.Expect expect) {
        return of(
                "EXPECT",
                0,
                List.of(
                        setId,
                        expect.master().host(),
                        String.valueOf(expect.master().port())));
    }

    static NodeCommand pause(String setId, Action.Pause pause) {
        return of("PAUSE", 0, List.of(setId, String.valueOf(pause.millis())));
    }

    static NodeCommand permit(String setId, Action.Permit permit) {
        return of(
                "PERMIT",
                permit.masterEpoch(),
                List.of(
                        setId,
                        String.valueOf(permit.masterEpoch()),
                        String.valueOf(permit.limit()),
                        permit.durability().directive()));
    }

    static NodeCommand suspendPermit(String setId) {
        return of("PERMIT", 0, List.of(setId, "SUSPEND"));
    }

    static NodeCommand peers(String setId, Action.Peers peers) {
        List<String> arguments = new ArrayList<>(List.of(setId));
        for (Action.Peer peer : peers.peers()) {
            arguments.add(peer.name());
            arguments.add(peer.address().host());
            arguments.add(String.valueOf(peer.address().port()));
        }
        return of("PEERS", 0, arguments);
    }

    private static NodeCommand of(String name, long epoch, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("REPLICASET", name));
        words.addAll(arguments);
        return new NodeCommand(name, epoch, words);
    }

    /// Whether the node replies to this command with its full status. All commands that change a node's role get
    /// such a reply.
    boolean isAnsweredWithStatus() {
        return !name.equals("PEERS");
    }
}
