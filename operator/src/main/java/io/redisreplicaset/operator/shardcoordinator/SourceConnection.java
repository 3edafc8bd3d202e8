package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.clusterimport.SourceNode;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/// A blocking connection to one node of the Redis Cluster being imported.
final class SourceConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final String FENCE_SETTING = "min-replicas-to-write";

    /// The value by which a shard's own cut-over recognises a closed source.
    private static final String FENCE_VALUE = "1000000";

    private static final Pattern BEFORE_REDIS_7 = Pattern.compile("(?m)^redis_version:[1-6]\\.");

    private final NodeConnection connection;

    private SourceConnection(NodeConnection connection) {
        this.connection = connection;
    }

    /// Connects and logs in.
    static SourceConnection open(Address address, SourceAccess.Known access, Optional<SSLContext> tls)
            throws IOException {
        var opened = new SourceConnection(
                NodeConnection.openExternal(address.host(), address.port(), tls, access.field("tls-name"), TIMEOUT));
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

    List<SourceNode> nodes() throws IOException {
        return SourceNode.parseAll(call("CLUSTER", "NODES"));
    }

    /// Fails unless [#fence] would stop all writes.
    void prepareFence() throws IOException {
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
        call("CONFIG", "SET", FENCE_SETTING, FENCE_VALUE);
        return !(connection.call(TIMEOUT, List.of("CONFIG", "REWRITE")) instanceof RespReply.Failure);
    }

    private String call(String... words) throws IOException {
        RespReply reply = connection.call(TIMEOUT, List.of(words));
        if (reply instanceof RespReply.Failure(String error)) {
            // The error for an unknown command repeats its arguments, which may include the password.
            String shown = error.replaceFirst(", with args beginning with.*", "");
            throw new ProtocolException("%s failed with %.200s".formatted(words[0], shown));
        }
        return reply instanceof RespReply.Bulk(String text) ? text : "";
    }

    @Override
    public void close() {
        connection.close();
    }
}
