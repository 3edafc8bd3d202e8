package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Streams a backup RDB from a data node.
///
/// The operator chose the node from a status that may be seconds old. This class therefore reads the master's current
/// position, and starts the snapshot only once the node has reached it.
public record BackupSource(Address node, Address master, BackupLogin login, FirstConnection.Pause pause) {
    static final Duration REPLY = Duration.ofSeconds(10);
    private static final Duration CATCH_UP = Duration.ofSeconds(30);

    static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// The read timeout for SYNC. A data node sends a keepalive newline every second while it writes the RDB.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final Pattern FULL_RESYNC = Pattern.compile("FULLRESYNC ([0-9a-f]{40}) (\\d{1,18})");

    /// Waits for the data node to reach the master's position, then streams its RDB to the store.
    ///
    /// @throws IOException on any failure, including the data node being replaced or losing its replication link
    ///     mid-transfer
    TransferResult saveTo(BackupFiles backups, String path) throws IOException, InterruptedException {
        return withSnapshot(connection -> {
            connection.send(List.of("SYNC"));
            return receive(connection, backups, path);
        });
    }

    /// Chooses the path of an RDB once its position in the replication stream is known.
    public interface Naming {
        String path(String replicationId, long offset) throws IOException, InterruptedException;
    }

    /// Like [#saveTo(BackupFiles, String)], for the base of an archive.
    public TransferResult saveTo(BackupFiles backups, Naming naming) throws IOException, InterruptedException {
        return withSnapshot(connection -> {
            connection.send(List.of("PSYNC", "?", "-1"));
            RespReply reply = connection.replyAfterKeepalives(READ_TIMEOUT);
            Matcher words = FULL_RESYNC.matcher(reply instanceof RespReply.Text(String text) ? text : "");
            if (!words.matches()) {
                throw refusal(reply instanceof RespReply.Failure(String why) ? why : reply.toString());
            }
            return receive(connection, backups, naming.path(words.group(1), Long.parseLong(words.group(2))));
        });
    }

    private ProtocolException refusal(String why) {
        return new ProtocolException(node.host() + " refused to send a snapshot: " + why);
    }

    private interface Download {
        TransferResult from(NodeConnection connection) throws IOException, InterruptedException;
    }

    private TransferResult withSnapshot(Download download) throws IOException, InterruptedException {
        HistoryPosition wanted;
        try (NodeConnection connection = connect(master)) {
            wanted = positionOfMaster(connection);
        }
        try (NodeConnection connection = connect(node)) {
            awaitPosition(connection, wanted, POLL_INTERVAL);
            if (connection.call(REPLY, List.of("REPLCONF", "rdb-only", "1")) instanceof RespReply.Failure(String why)) {
                throw refusal(why);
            }
            return download.from(connection);
        } catch (EOFException | SocketException cut) {
            throw new IOException(node.host() + " disconnected: " + cut.getMessage(), cut);
        }
    }

    /// Streams the RDB that follows `SYNC` to the store.
    TransferResult receive(NodeConnection connection, BackupFiles backups, String path) throws IOException {
        NodeConnection.Payload snapshot;
        try {
            snapshot = connection.payload(READ_TIMEOUT);
        } catch (IOException failed) {
            throw new IOException(node.host() + " sent no snapshot: " + PlainReason.of(failed), failed);
        }
        return backups.save(path, new SnapshotStream(node.host(), snapshot, System::nanoTime), snapshot.bytes());
    }

    NodeConnection connect(Address address) throws IOException {
        return FirstConnection.DEFAULT.open(() -> login.connect(address, REPLY));
    }

    private HistoryPosition positionOfMaster(NodeConnection connection) throws IOException {
        Seen seen = readStatus(connection);
        if (!seen.role().equals("master")) {
            throw new IOException(master.host() + " is not the master any more");
        }
        return seen.position();
    }

    /// Waits until the data node has reached `wanted`, and returns its position.
    HistoryPosition awaitPosition(NodeConnection connection, HistoryPosition wanted, Duration pollInterval)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + CATCH_UP.toNanos();
        Seen seen = readStatus(connection);
        while (seen.position().compareTo(wanted) < 0) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(node.host() + " is not in sync: expected " + wanted + ", got " + seen.position()
                        + " after " + CATCH_UP.toSeconds() + " s");
            }
            pause.of(pollInterval);
            seen = readStatus(connection);
        }
        return seen.position();
    }

    private record Seen(String role, HistoryPosition position) {}

    private static Seen readStatus(NodeConnection connection) throws IOException {
        RespReply reply = connection.call(REPLY, List.of("REPLICASET", "STATUS"));
        if (reply instanceof RespReply.Failure(String why)) {
            throw new ProtocolException("REPLICASET STATUS failed: " + why);
        }
        StatusMap status = StatusMap.of(reply);
        return new Seen(
                status.text("role"), new HistoryPosition(status.integer("historyEpoch"), status.integer("offset")));
    }
}
