package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide.Ack;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.replication.replica.LinkCommand;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Encodes and sends a replica's messages to its upstream: handshake, acks and keepalives.
final class UpstreamWriter {
    /// The maximum number of sub-replicas whose acks are forwarded to the master. No replica set has more voting
    /// nodes than this.
    private static final int MAX_RELAYED = 64;

    private static final byte[] OLD_SYNC = Ascii.bytes("SYNC\r\n");
    private static final byte[] EMPTY_LINE = {'\n'};

    private final Settings settings;
    private final NodeStats stats;
    private final SetMembership membership;
    private final RespWriter writer = new RespWriter(512);
    private final Map<String, Ack> relayed = new LinkedHashMap<>();
    private boolean isAckWanted;

    UpstreamWriter(Settings settings, NodeStats stats, SetMembership membership) {
        this.settings = settings;
        this.stats = stats;
        this.membership = membership;
    }

    HandshakeParameters handshakeParameters(UpstreamConnection upstream) {
        Optional<ReplicaHello> hello = membership.hello();
        long announcedPort = settings.getLong(Directives.REPLICA_ANNOUNCE_PORT);
        return new HandshakeParameters(
                settings.get(Directives.MASTER_USER),
                settings.get(Directives.MASTER_AUTH),
                (int) (announcedPort == 0 ? settings.portForPeers() : announcedPort),
                settings.get(Directives.REPLICA_ANNOUNCE_IP),
                membership.password().map(password -> password.call(upstream.remoteAddress())),
                hello.isPresent() && hello.get().historyEpoch() > 0,
                hello.map(ReplicaHello::toArguments).orElse(List.of()),
                TypesRecord.OF_THIS_RELEASE);
    }

    void send(@Nullable UpstreamConnection to, List<LinkCommand> commands) {
        writer.clear();
        for (LinkCommand command : commands) {
            writer.array(command.words().size());
            command.words().forEach(writer::bulk);
        }
        sendWritten(to);
    }

    void sendOldSync(@Nullable UpstreamConnection to) {
        writer.clear();
        writer.raw(OLD_SYNC);
        sendWritten(to);
    }

    void sendKeepalive(@Nullable UpstreamConnection to) {
        writer.clear();
        writer.raw(EMPTY_LINE);
        sendWritten(to);
    }

    /// Records a GETACK. The ack is sent once the commands received with it are applied.
    void wantAck() {
        isAckWanted = true;
    }

    boolean isAckWanted() {
        return isAckWanted;
    }

    /// Sends REPLCONF ACK. Within a replica set it also sends `REPLCONF replicaset-ack`, which adds this node's ID
    /// and epoch.
    ///
    /// @param probe a token for detecting replicas that replicate from each other in a loop; empty for none
    void ack(UpstreamConnection to, long offset, long syncedOffset, boolean isMember, String probe) {
        isAckWanted = false;
        writer.clear();
        writer.array((syncedOffset < 0 ? 3 : 5) + (probe.isEmpty() ? 0 : 2));
        writer.bulk("REPLCONF");
        writer.bulk("ACK");
        writer.bulk(offset);
        if (syncedOffset >= 0) {
            writer.bulk("FACK");
            writer.bulk(syncedOffset);
        }
        if (!probe.isEmpty()) {
            writer.bulk("PROBE");
            writer.bulk(probe);
        }
        if (isMember) {
            membership.ack().ifPresent(this::writeMemberAck);
        }
        sendWritten(to);
    }

    private void writeMemberAck(Ack ack) {
        writer.array(5);
        writer.bulk("REPLCONF");
        writer.bulk("replicaset-ack");
        writer.bulk(ack.nodeId());
        writer.bulk(ack.epoch());
        writer.bulk(ack.offset());
    }

    void requestCommit(@Nullable UpstreamConnection to, long offset) {
        writer.clear();
        writer.raw(CommitNotice.encodeRequest(offset));
        sendWritten(to);
    }

    /// Buffers a downstream node's latest ack until the end of this event-loop iteration.
    void relay(String nodeId, long epoch, long offset) {
        if (relayed.size() < MAX_RELAYED || relayed.containsKey(nodeId)) {
            relayed.put(nodeId, new Ack(nodeId, epoch, offset));
        }
    }

    void sendRelayed(@Nullable UpstreamConnection to) {
        if (relayed.isEmpty()) {
            return;
        }
        writer.clear();
        relayed.values().forEach(this::writeMemberAck);
        relayed.clear();
        sendWritten(to);
    }

    private void sendWritten(@Nullable UpstreamConnection to) {
        if (to != null) {
            stats.replicationOutputBytes += writer.length();
            to.send(writer.buffer(), 0, writer.length());
        }
    }
}
