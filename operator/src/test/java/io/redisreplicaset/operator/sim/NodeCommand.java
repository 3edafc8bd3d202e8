package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Ballot;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A command of the node protocol and its call into the data node's state machine.
///
/// @param epoch the command's epoch argument, or 0 if it has none
/// @param outdated returns a refusal if the result has been superseded by the time it is durable, otherwise empty
record NodeCommand(
        String node,
        String word,
        long epoch,
        Function<NodeProcess, Outcome> run,
        Function<NodeProcess, Optional<Outcome.Refused>> outdated) {
    private NodeCommand(String node, String word, long epoch, Function<NodeProcess, Outcome> run) {
        this(node, word, epoch, run, _ -> Optional.empty());
    }

    /// Whether the reply must wait until the command's result is on disk.
    boolean mustBeDurable() {
        return word.equals("FENCE") || word.equals("FOLLOW");
    }

    static NodeCommand fence(Action.Fence asked, String coordinator) {
        Optional<Ballot.Grant> next = asked.nextPermit()
                .map(permit ->
                        new Ballot.Grant(permit.limit(), permit.durability().directive(), permit.voters()));
        return new NodeCommand(
                asked.node(),
                "FENCE",
                asked.epoch(),
                at -> at.membership().commands().fence(Sim.SET_ID, asked.epoch(), coordinator, next, at.now()),
                at -> at.membership().commands().recheckPromise(asked.epoch(), coordinator));
    }

    static NodeCommand promote(Action.Promote asked, String coordinator) {
        return new NodeCommand(
                asked.node(),
                "PROMOTE",
                asked.epoch(),
                at -> at.membership()
                        .commands()
                        .promote(Sim.SET_ID, asked.epoch(), coordinator, asked.writeQuorum(), asked.voters()));
    }

    static NodeCommand follow(Action.Follow asked) {
        String host = asked.address().host();
        int port = asked.address().port();
        return new NodeCommand(
                asked.node(),
                "FOLLOW",
                asked.epoch(),
                at -> at.membership().commands().follow(Sim.SET_ID, asked.epoch(), host, port));
    }

    static NodeCommand pause(Action.Pause asked) {
        return new NodeCommand(
                asked.node(), "PAUSE", 0, at -> at.membership().commands().pause(Sim.SET_ID, asked.millis(), at.now()));
    }

    static NodeCommand permit(Action.Permit asked) {
        return new NodeCommand(
                asked.node(),
                "PERMIT",
                asked.masterEpoch(),
                at -> at.membership()
                        .permits()
                        .grant(
                                Sim.SET_ID,
                                asked.masterEpoch(),
                                asked.limit(),
                                asked.durability().directive()));
    }

    static NodeCommand suspendPermit(String node) {
        return new NodeCommand(
                node, "PERMIT", 0, at -> at.membership().permits().suspend(Sim.SET_ID));
    }

    static NodeCommand peers(Action.Peers asked) {
        List<PeerAddress> addresses = asked.peers().stream()
                .map(peer -> new PeerAddress(
                        peer.name(), peer.address().host(), peer.address().port()))
                .toList();
        return new NodeCommand(
                asked.node(), "PEERS", 0, at -> at.membership().commands().peers(Sim.SET_ID, addresses));
    }
}
