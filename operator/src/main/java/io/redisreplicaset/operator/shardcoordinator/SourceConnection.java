package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.clusterimport.SourceNode;
import io.redisreplicaset.operator.clusterimport.SourceRoute;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/// A blocking connection to one node of the Redis Cluster being imported.
final class SourceConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final String FENCE_SETTING = "min-replicas-to-write";

    /// The value by which a shard's own cut-over recognises a closed source.
    private static final String FENCE_VALUE = "1000000";

    private static final Pattern BEFORE_REDIS_7 = Pattern.compile("(?m)^redis_version:[1-6]\\.");
    private static final Pattern SET_ROLE = Pattern.compile("(?m)^set_role:(\\w+)");

    private final NodeConnection connection;
    private final SourceRoute route;
    private boolean hasReplied;

    private SourceConnection(NodeConnection connection, SourceRoute route) {
        this.connection = connection;
        this.route = route;
    }

    /// Connects by the first route that works, and logs in.
    static SourceConnection open(List<SourceRoute> routes, SourceAccess.Known access, Optional<SSLContext> tls)
            throws IOException {
        SourceConnection opened = connect(routes, access, tls);
        String user = access.field("user");
        String password = access.field("password");
        try {
            if (!user.isEmpty()) {
                opened.call("AUTH", user, password);
            } else if (!password.isEmpty()) {
                opened.call("AUTH", password);
            }
            return opened;
        } catch (IOException refused) {
            opened.close();
            throw refused;
        }
    }

    /// An address is tried with another name only after a failed TLS handshake.
    private static SourceConnection connect(
            List<SourceRoute> routes, SourceAccess.Known access, Optional<SSLContext> tls) throws IOException {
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
                        NodeConnection.openExternal(address.host(), address.port(), tls, name, TIMEOUT), route);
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

    /// Fails unless [#fence] would stop all writes.
    void prepareFence() throws IOException {
        if (roleInSet().isPresent()) {
            // The extra argument makes this an error that changes nothing, and permissions are checked first.
            if (exchange(List.of("REPLICASET", "YIELD", "check")) instanceof RespReply.Failure(String error)
                    && error.startsWith("NOPERM")) {
                throw new ProtocolException("REPLICASET YIELD failed with %.200s".formatted(error));
            }
            return;
        }
        if (BEFORE_REDIS_7.matcher(call("INFO", "server")).find()
                && call("INFO", "memory").lines().noneMatch("number_of_cached_scripts:0"::equals)) {
            throw new ProtocolException("it has scripts, whose writes cannot be blocked before Redis 7.0; stop their"
                    + " callers and run SCRIPT FLUSH");
        }
        // A lag of 0 would disable the fence. Setting the default also proves that CONFIG SET is allowed.
        call("CONFIG", "SET", "min-replicas-max-lag", "10");
    }

    /// Makes the node refuse writes. A replica keeps replicating, and refuses them once it is promoted.
    ///
    /// @return whether that will survive a restart
    boolean fence() throws IOException {
        Optional<String> role = roleInSet();
        if (role.isPresent()) {
            // A shard replicates its yield, and the shard that follows it waits until that is committed.
            if (role.get().equals("master")) {
                call("REPLICASET", "YIELD");
            }
            return true;
        }
        call("CONFIG", "SET", FENCE_SETTING, FENCE_VALUE);
        return !(connection.call(TIMEOUT, List.of("CONFIG", "REWRITE")) instanceof RespReply.Failure);
    }

    /// The role of a data node of one of our sharded sets; empty for any other server.
    private Optional<String> roleInSet() throws IOException {
        return Optional.of(SET_ROLE.matcher(call("INFO", "replicaset")))
                .filter(Matcher::find)
                .map(found -> found.group(1));
    }

    private String call(String... words) throws IOException {
        RespReply reply = exchange(List.of(words));
        if (reply instanceof RespReply.Failure(String error)) {
            // The error for an unknown command repeats its arguments, which may include the password.
            String shown = error.replaceFirst(", with args beginning with.*", "");
            throw new ProtocolException("%s failed with %.200s".formatted(words[0], shown));
        }
        return reply instanceof RespReply.Bulk(String text) ? text : "";
    }

    /// A TLS port resets a plaintext connection, and a reset can also overtake the alert about a client certificate.
    private RespReply exchange(List<String> words) throws IOException {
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
