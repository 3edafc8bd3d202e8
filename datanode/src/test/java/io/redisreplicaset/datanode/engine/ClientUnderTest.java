package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One client of an [EngineUnderTest]. Replies are returned in the format of [ReplyText].
public final class ClientUnderTest {
    public final FakeConnection connection;
    private final EngineUnderTest node;
    private final @Nullable Client client;

    ClientUnderTest(EngineUnderTest node, FakeConnection connection) {
        this.node = node;
        this.connection = connection;
        this.client = node.sessions.connected(connection);
    }

    /// The engine's client object. Throws if the engine rejected the connection.
    public Client client() {
        return Objects.requireNonNull(client);
    }

    public boolean isRefused() {
        return client == null;
    }

    /// Sends one request, and returns all unread output of the connection.
    ///
    /// @param line the arguments, separated by single spaces
    public String send(String line) {
        return send(line.split(" ", -1));
    }

    public String send(String... words) {
        return burst(Request.of(words));
    }

    public String send(byte[]... words) {
        return burst(Request.of(words));
    }

    /// Sends several requests as one pipeline.
    ///
    /// @return their replies, one per line
    public String sendPipeline(String... lines) {
        Request[] requests = new Request[lines.length];
        for (int i = 0; i < lines.length; i++) {
            requests[i] = Request.of(lines[i].split(" ", -1));
        }
        return burst(requests);
    }

    private String burst(Request... requests) {
        node.engine.beginBurst(client());
        for (Request request : requests) {
            if (!node.engine.run(client(), request)) {
                break;
            }
        }
        node.engine.endBurst(client());
        node.sessions.recount(client());
        node.noticeClosed();
        return received();
    }

    /// Returns and clears the connection's unread output; empty if there is none.
    public String received() {
        return ReplyText.of(connection.takeSent());
    }

    /// Returns and clears the unread output as raw bytes, one character each, for exact comparisons.
    public String receivedBytes() {
        return new String(connection.takeSent(), StandardCharsets.ISO_8859_1);
    }

    /// Whether the engine has closed the connection.
    public boolean isDisconnected() {
        return connection.isClosed || connection.closesAfterFlush;
    }

    public void disconnect() {
        node.sessions.disconnected(client());
    }
}
