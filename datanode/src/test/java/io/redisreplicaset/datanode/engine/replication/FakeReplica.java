package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.server.WiredNode;
import java.util.List;

/// A test-controlled replica of a [WiredNode]. It connects from 10.0.0.1.
public final class FakeReplica {
    public final ClientUnderTest client;
    private final WiredNode upstream;

    /// Creates a replica that has sent REPLCONF, but not yet PSYNC.
    FakeReplica(WiredNode upstream, int port) {
        this.upstream = upstream;
        this.client = upstream.client();
        client.send("REPLCONF listening-port " + port + " capa eof capa psync2");
    }

    /// Sends the handshake that the standbys of all releases send.
    public static FakeReplica standbyOf(WiredNode upstream) {
        FakeReplica standby = new FakeReplica(upstream, 0);
        standby.client.send("REPLCONF capa hash-field-expiry");
        return standby;
    }

    /// Creates a replica that has completed a full sync and acknowledged it.
    public static FakeReplica online(WiredNode upstream, int port) {
        FakeReplica replica = new FakeReplica(upstream, port);
        assertThat(replica.sendAndReceive("PSYNC ? -1")).startsWith("+FULLRESYNC ");
        replica.acksAll();
        return replica;
    }

    /// @return the reply and all output after it, one character per byte
    String sendAndReceive(String request) {
        String line = client.send(request);
        upstream.runUntilIdle();
        return (line.isEmpty() ? "" : line + "\r\n") + client.receivedBytes();
    }

    void sendWithoutReply(String request) {
        assertThat(client.send(request)).isEmpty();
        upstream.runUntilIdle();
    }

    /// Reads the replication stream to its end, and sends REPLCONF ACK.
    void acksAll() {
        stream();
        sendWithoutReply("REPLCONF ACK " + upstream.offset());
    }

    /// Returns the commands received in the replication stream since the last read.
    public List<String> stream() {
        upstream.runUntilIdle();
        return RequestText.lines(client.connection.takeSent());
    }
}
