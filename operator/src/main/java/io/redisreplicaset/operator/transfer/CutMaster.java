package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.sharding.ShardRecord;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Speaks `REPLICASET CUT` with the master of one shard. See `docs/development/shard-protocol.md`.
public final class CutMaster implements AutoCloseable {
    private static final String TRY_AGAIN = "TRYAGAIN ";

    /// The state of a master's data.
    ///
    /// @param replicationId empty if its release does not report one
    public record State(HistoryPosition position, String replicationId, ShardRecord record) {}

    private final Address address;
    private final NodeConnection connection;

    public CutMaster(Address address, NodeConnection connection) {
        this.address = address;
        this.connection = connection;
    }

    /// Fails unless [#hold] would succeed. Pauses nothing.
    public State check() throws IOException {
        return state("CHECK", BackupSource.REPLY);
    }

    /// Pauses writes until [#release] or [#close].
    public State hold(Duration timeout) throws IOException {
        return state("HOLD", timeout);
    }

    private State state(String subcommand, Duration timeout) throws IOException {
        try {
            StatusMap reply = StatusMap.of(call(connection, address, subcommand, timeout));
            return new State(
                    new HistoryPosition(reply.integer("epoch"), reply.integer("offset")),
                    reply.text("replid", ""),
                    ShardRecord.parse(reply.text("record")));
        } catch (StatusMap.MissingField | IllegalArgumentException malformed) {
            throw new IOException(address.host() + ": " + malformed.getMessage(), malformed);
        }
    }

    /// See [CutShard#release].
    public void release() throws IOException {
        call(connection, address, "RELEASE", BackupSource.REPLY);
    }

    /// See [CutShard#confirm].
    public Optional<String> confirm() throws IOException {
        try {
            call(connection, address, "CONFIRM", BackupSource.REPLY);
            return Optional.empty();
        } catch (CutShard.TryAgain notYet) {
            return Optional.of(PlainReason.of(notYet));
        }
    }

    /// The number of its set's voters.
    public int voters() throws IOException {
        return StatusMap.of(connection.call(BackupSource.REPLY, List.of("REPLICASET", "STATUS")))
                .texts("voters")
                .size();
    }

    static RespReply call(NodeConnection connection, Address address, String subcommand, Duration timeout)
            throws IOException {
        RespReply reply;
        try {
            reply = connection.call(timeout, List.of("REPLICASET", "CUT", subcommand));
        } catch (IOException failed) {
            throw new IOException(address.host() + ": " + PlainReason.of(failed), failed);
        }
        if (reply instanceof RespReply.Failure(String why)) {
            throw why.startsWith(TRY_AGAIN)
                    ? new CutShard.TryAgain(address.host() + ": " + why.substring(TRY_AGAIN.length()))
                    : new IOException(address.host() + ": " + why);
        }
        return reply;
    }

    @Override
    public void close() {
        connection.close();
    }
}
