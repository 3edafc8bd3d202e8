package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.membership.SelfElection;
import io.redisreplicaset.datanode.membership.StatusEvent;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.sim.Messages.OfHeartbeat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The heartbeat connections of a simulated data node: an outgoing one to each current peer, which reconnects, and the
/// incoming ones.
final class PeerSide {
    private static final long CONNECT_TIMEOUT = VirtualTime.SECOND;
    private static final int MAX_OPEN_QUESTIONS = 32;

    /// A silent connection is replaced much later than in production, so that old replies can still arrive.
    private static final long REPLY_TIMEOUT = 40 * VirtualTime.SECOND;

    private final Sim sim;
    private final NodeProcess node;
    private final List<Peer> peers = new ArrayList<>();
    private final List<Wire<OfHeartbeat>> accepted = new ArrayList<>();
    private boolean isBeating;
    private long nextSuspicionNanos = Long.MAX_VALUE;

    PeerSide(Sim sim, NodeProcess node) {
        this.sim = sim;
        this.node = node;
    }

    void restore() {
        node.pod().savedPermit().ifPresent(node.membership().permits()::restore);
        if (!node.pod().savedPeers().isEmpty()) {
            node.applyOutcome(
                    node.membership().commands().peers(Sim.SET_ID, node.pod().savedPeers()));
        }
    }

    void exchangeWith(List<PeerAddress> addresses) {
        node.pod().savePeers(addresses);
        for (Peer peer : List.copyOf(peers)) {
            if (!addresses.contains(peer.address)) {
                peers.remove(peer);
                peer.close(true);
            }
        }
        for (PeerAddress address : addresses) {
            if (peers.stream().noneMatch(peer -> peer.address.equals(address))) {
                peers.add(new Peer(address));
            }
        }
        if (!isBeating) {
            isBeating = true;
            beat();
        }
    }

    private void beat() {
        if (node.now() >= nextSuspicionNanos) {
            sim.notifyWatchers(node, StatusEvent.PEER.word());
        }
        nextSuspicionNanos = node.membership().nextSuspicionNanos(node.now());

        for (Peer peer : List.copyOf(peers)) {
            peer.beat();
        }
        long period = sim.settings().detectionMillis() * VirtualTime.MS / 8;
        node.runIterationAfter(period, this::beat);
    }

    void processEnded(boolean closesConnections) {
        for (Peer peer : peers) {
            peer.close(closesConnections);
        }
        for (Wire<OfHeartbeat> wire : accepted) {
            if (closesConnections) {
                wire.closeAsServer();
            } else {
                wire.vanishAsServer();
            }
        }
        peers.clear();
        accepted.clear();
    }

    /// Accepts a heartbeat connection from a peer.
    Wire.End<OfHeartbeat> accept(Wire<OfHeartbeat> wire) {
        accepted.add(wire);
        return new Wire.End<>() {
            @Override
            public void received(OfHeartbeat message) {
                node.runIteration(() -> answer(wire, message));
            }

            @Override
            public void closed() {
                accepted.remove(wire);
            }
        };
    }

    private void answer(Wire<OfHeartbeat> wire, OfHeartbeat message) {
        switch (message) {
            case OfHeartbeat.Question(String _, long promisedEpoch) -> {
                node.applyOutcome(node.membership().heartbeat(Sim.SET_ID, promisedEpoch, node.now()));
                wire.sendAsServer(new OfHeartbeat.Answer(node.heartbeatAnswer()));
            }
            case OfHeartbeat.Answer _ -> throw new IllegalStateException("an answer that nobody asked for");
        }
    }

    private void elect(HeartbeatAnswer answer) {
        var conditions = new SelfElection.Conditions(
                !node.mainThread().isOccupied() && node.disk().canPromise(),
                node.upstream().isInFullSync(),
                0,
                node.log().error().isPresent(),
                node.pod().priority(),
                sim.settings().busyMillis());
        List<Effect> effects = node.membership().election().step(answer, conditions, node.now());
        if (!effects.isEmpty()) {
            node.carryOut(effects);
        }
    }

    private void findMaster(PeerAddress peer, HeartbeatAnswer answer) {
        if (node.mainThread().isOccupied()) {
            return;
        }
        boolean hasLink = node.upstream().isUp() || node.upstream().status() == LinkStatus.SYNC;
        List<Effect> effects = node.membership().finder().peerAnswered(peer, answer, hasLink, node.now());
        if (!effects.isEmpty()) {
            node.addTrace("finds", peer.name(), "of epoch", answer.epoch());
            node.carryOut(effects);
        }
    }

    /// One peer, and the connection to it.
    private final class Peer {
        private final PeerAddress address;
        private final Deque<Long> askedAt = new ArrayDeque<>();
        private @Nullable Wire<OfHeartbeat> wire;
        private boolean isOpen;
        private long openingSince;

        Peer(PeerAddress address) {
            this.address = address;
        }

        void beat() {
            if (wire == null) {
                connect();
            } else if (isOpen && (askedAt.isEmpty() || node.now() - askedAt.getFirst() < REPLY_TIMEOUT)) {
                ask();
            } else if (node.now() - openingSince > CONNECT_TIMEOUT) {
                close(true);
                node.carryOut(node.membership().peerDisconnected(address.name()));
            }
        }

        private void ask() {
            Wire<OfHeartbeat> open = wire;
            // Limit the unanswered heartbeats to a frozen peer.
            if (open != null && askedAt.size() < MAX_OPEN_QUESTIONS) {
                askedAt.addLast(node.now());
                open.sendAsClient(new OfHeartbeat.Question(
                        node.membership().nodeId(), node.heartbeatAnswer().promisedEpoch()));
            }
        }

        private void close(boolean closesConnection) {
            Wire<OfHeartbeat> open = wire;
            wire = null;
            isOpen = false;
            if (open != null && closesConnection) {
                open.closeAsClient();
            } else if (open != null) {
                open.vanishAsClient();
            }
        }

        private void connect() {
            openingSince = node.now();
            askedAt.clear();
            String host = address.host();
            wire = Wire.open(
                    sim.network(),
                    node.pod().host(),
                    host,
                    ConnectionHandler::new,
                    asking -> sim.cluster()
                            .processAt(host)
                            .map(process -> process.peers().accept(asking)));
        }

        /// Handles the events of one connection, and ignores them once it has been replaced.
        private final class ConnectionHandler implements Wire.End<OfHeartbeat> {
            private final Wire<OfHeartbeat> mine;

            ConnectionHandler(Wire<OfHeartbeat> mine) {
                this.mine = mine;
            }

            private void whilePresent(Runnable work) {
                node.runIteration(() -> {
                    if (mine.equals(wire)) {
                        work.run();
                    }
                });
            }

            @Override
            public void opened() {
                whilePresent(() -> {
                    isOpen = true;
                    ask();
                });
            }

            @Override
            public void received(OfHeartbeat message) {
                whilePresent(() -> {
                    Optional<Long> asked = Optional.ofNullable(askedAt.pollFirst());
                    if (asked.isPresent() && message instanceof OfHeartbeat.Answer(HeartbeatAnswer sent)) {
                        HeartbeatAnswer answer = sim.mutation().heard(sent, node);
                        node.carryOut(
                                node.membership().heartbeatAnswered(address.name(), asked.get(), answer, node.now()));
                        if (answer.role().equals(Role.MASTER.word())) {
                            node.mainThread().heardMaster(answer.epoch());
                        }
                        elect(answer);
                        findMaster(address, answer);
                    }
                });
            }

            @Override
            public void closed() {
                whilePresent(() -> {
                    close(true);
                    node.carryOut(node.membership().peerDisconnected(address.name()));
                });
            }
        }
    }
}
