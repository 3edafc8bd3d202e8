package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.server.WiredNode;
import java.util.List;

/// A replica of a [WiredNode] that a test plays. It comes from 10.0.0.1.
public final class FakeReplica {
    public final ClientUnderTest client;
    private final WiredNode upstream;

    /// One that has introduced itself, and asked for nothing yet.
    FakeReplica(WiredNode upstream, int port) {
        this.upstream = upstream;
        this.client = upstream.client();
        client.send("REPLCONF listening-port " + port + " capa eof capa psync2");
    }

    /// One that has taken a copy, and acked it.
    public static FakeReplica online(WiredNode upstream, int port) {
        FakeReplica replica = new FakeReplica(upstream, port);
        assertThat(replica.asks("PSYNC ? -1")).startsWith("+FULLRESYNC ");
        replica.acksAll();
        return replica;
    }

    /// @return the answer and all that has followed it, a character for each byte
    String asks(String request) {
        String line = client.send(request);
        upstream.settle();
        return (line.isEmpty() ? "" : line + "\r\n") + client.receivedBytes();
    }

    void says(String request) {
        assertThat(client.send(request)).isEmpty();
        upstream.settle();
    }

    /// Reads the stream to its end, and says so.
    void acksAll() {
        stream();
        says("REPLCONF ACK " + upstream.offset());
    }

    /// The commands of the stream since the last look.
    public List<String> stream() {
        upstream.settle();
        return RequestText.lines(client.connection.takeSent());
    }
}
