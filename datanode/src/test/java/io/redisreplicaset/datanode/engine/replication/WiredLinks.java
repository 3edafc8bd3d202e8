package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.replica.FakeUpstream;
import io.redisreplicaset.datanode.server.WiredNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Replication links between members of a set. Bytes move only when the test delivers them.
public final class WiredLinks {
    /// The local address of every fake connection: a login is bound to it.
    static final String ADDRESS = "10.0.0.9 6379";

    private static final int EXCHANGES_TO_REST = 12;

    private final List<Link> links = new ArrayList<>();

    /// @param rewrite changes the replica's requests on their way
    public record Link(
            FakeUpstream ofReplica, WiredNode upstream, ClientUnderTest atUpstream, UnaryOperator<String> rewrite) {
        /// Delivers the replica's requests to the upstream, then the upstream's output to the replica.
        void carry() {
            if (ofReplica.isOver() || atUpstream.isDisconnected()) {
                return;
            }
            carryRequests();
            upstream.runUntilIdle();
            carryStream();
        }

        void carryRequests() {
            for (String request : ofReplica.takeRequests()) {
                carryStream();
                String reply = atUpstream.send(rewrite.apply(request));
                if (!reply.isEmpty()) {
                    ofReplica.sendsLines(reply);
                }
            }
        }

        private void carryStream() {
            String bytes = atUpstream.receivedBytes();
            if (!bytes.isEmpty()) {
                ofReplica.sends(bytes);
            }
        }
    }

    public Link follow(WiredNode replica, WiredNode upstream, long epoch) {
        return follow(replica, upstream, epoch, UnaryOperator.identity());
    }

    Link follow(WiredNode replica, WiredNode upstream, long epoch, UnaryOperator<String> rewrite) {
        replica.coordinatorCommand("FOLLOW set-1 " + epoch + " " + ADDRESS);
        Link link = open(replica, upstream, rewrite);
        carryAll();
        assertThat(replica.info("master_link_status")).isEqualTo("up");
        return link;
    }

    /// Resumes a replica, and delivers the stream only up to the first occurrence of `end`.
    void followUpTo(String end, WiredNode replica, WiredNode upstream, long epoch) {
        replica.coordinatorCommand("FOLLOW set-1 " + epoch + " " + ADDRESS);
        Link link = open(replica, upstream);
        for (int i = 0;
                i < EXCHANGES_TO_REST && !replica.info("master_link_status").equals("up");
                i++) {
            link.carryRequests();
        }
        upstream.runUntilIdle();
        String stream = link.atUpstream().receivedBytes();
        assertThat(stream).contains(end);
        link.ofReplica().sends(stream.substring(0, stream.indexOf(end) + end.length()));
    }

    /// Accepts the replica's latest attempt to connect.
    Link open(WiredNode replica, WiredNode upstream) {
        return open(replica, upstream, UnaryOperator.identity());
    }

    private Link open(WiredNode replica, WiredNode upstream, UnaryOperator<String> rewrite) {
        Link link = new Link(replica.upstreams.last(), upstream, upstream.client(), rewrite);
        links.add(link);
        link.ofReplica().opens();
        return link;
    }

    public void carryAll() {
        carry(links.toArray(Link[]::new));
    }

    /// Delivers bytes on these links until they are idle. Other links make no progress.
    static void carry(Link... some) {
        for (int i = 0; i < EXCHANGES_TO_REST; i++) {
            List.of(some).forEach(Link::carry);
        }
    }
}
