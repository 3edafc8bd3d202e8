package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.clusterimport.SourceNode;
import io.redisreplicaset.operator.clusterimport.SourceRoute;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/// A blocking connection to one node of the Redis Cluster being imported.
final class SourceConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeConnection connection;
    private final SourceRoute route;
    private boolean hasReplied;

    private SourceConnection(NodeConnection connection, SourceRoute route) {
        this.connection = connection;
        this.route = route;
    }

    /// Connects by the first route that works, and logs in.
    static SourceConnection open(
            List<SourceRoute> routes, SourceAccess.Known access, Optional<SSLContext> tls, ReplyBudget budget)
            throws IOException {
        SourceConnection opened = connect(routes, access, tls, budget);
        String user = access.field("user");
        String password = access.field("password");
        try {
            if (!user.isEmpty()) {
                opened.call("AUTH", user, password);
            } else if (!password.isEmpty()) {
                opened.call("AUTH", password);
            }
            return opened;
        } catch (IOException | RuntimeException refused) {
            opened.close();
            throw refused;
        }
    }

    /// An address is tried with another name only after a failed TLS handshake.
    private static SourceConnection connect(
            List<SourceRoute> routes, SourceAccess.Known access, Optional<SSLContext> tls, ReplyBudget budget)
            throws IOException {
        Set<Address> unreachable = new HashSet<>();
        Set<String> reasons = new LinkedHashSet<>();
        for (SourceRoute route : routes) {
            Address address = route.address();
            if (unreachable.contains(address)) {
                continue;
            }
            String name = route.ownName().filter(access::acceptsOwnName).orElse(access.field("tls-name"));
            try {
                return new SourceConnection(
                        NodeConnection.openExternal(address.host(), address.port(), tls, name, TIMEOUT, budget), route);
            } catch (IOException failed) {
                reasons.add(PlainReason.of(failed));
                if (!(failed instanceof SSLHandshakeException)) {
                    unreachable.add(address);
                }
            }
        }
        throw new IOException(routes.isEmpty() ? "the source has no address for it" : String.join("; ", reasons));
    }

    SourceRoute route() {
        return route;
    }

    List<SourceNode> nodes() throws IOException {
        return SourceNode.parseAll(call("CLUSTER", "NODES"));
    }

    String call(String... words) throws IOException {
        RespReply reply = exchange(List.of(words));
        if (reply instanceof RespReply.Failure(String error)) {
            // The error for an unknown command repeats its arguments, which may include the password.
            String shown = error.replaceFirst(", with args beginning with.*", "");
            throw new ProtocolException("%s failed with %.200s".formatted(words[0], shown));
        }
        return reply instanceof RespReply.Bulk(String text) ? text : "";
    }

    /// A TLS port resets a plaintext connection, and a reset can also overtake the alert about a client certificate.
    RespReply exchange(List<String> words) throws IOException {
        try {
            RespReply reply = connection.call(TIMEOUT, words);
            hasReplied = true;
            return reply;
        } catch (SocketException | EOFException closed) {
            if (hasReplied) {
                throw closed;
            }
            throw new IOException(
                    "it closed the connection without a reply. It may require TLS (spec.source.tls) or a"
                            + " client certificate that it trusts (spec.source.tls.secretName)",
                    closed);
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
