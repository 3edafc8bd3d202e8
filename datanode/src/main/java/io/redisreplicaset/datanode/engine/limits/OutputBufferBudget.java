package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/// Limits the total size of client output, both held for a quorum and not yet read. The replication stream shares the
/// same buffer pool, and the node exits if it cannot append to the stream.
///
/// A client with much pending output is first throttled by postponing its next request. If that is not enough, the
/// largest clients are disconnected.
public final class OutputBufferBudget {
    /// A client is throttled once its output exceeds both 1/64 of the budget and [ReplyGate#MAX_HELD_BYTES_PER_CLIENT].
    private static final int CLIENT_DIVISOR = 64;

    /// All clients are throttled once replies held for a quorum exceed 1/4 of the budget.
    private static final int HELD_DIVISOR = 4;

    /// When total client output exceeds the budget, clients are disconnected until 1/16 of it is free, so that the
    /// next reply does not trigger another scan of all clients.
    private static final int SPARE_DIVISOR = 16;

    private static final int SMALL_REPLY_BYTES = 1024;

    private record Share(Client client, long bytes) {}

    private final ClientRegistry clients;
    private final ReplyGate gate;
    private final NodeLog log;
    private final MemoryPressure pressure;
    private final LongSupplier maxBytes;

    /// An upper bound on pending output: the last exact count plus all output queued since.
    private long estimatedBytes;

    public OutputBufferBudget(
            ClientRegistry clients, ReplyGate gate, NodeLog log, MemoryPressure pressure, LongSupplier maxBytes) {
        this.pressure = pressure;
        this.clients = clients;
        this.gate = gate;
        this.log = log;
        this.maxBytes = maxBytes;
    }

    /// Whether the client's next request must wait for output to drain.
    ///
    /// @param touchesData the request's reply would also be held for a quorum
    public boolean postpones(Client client, boolean touchesData) {
        if (gate.heldBytes() > ReplyGate.MAX_HELD_BYTES_PER_CLIENT
                && (client.heldBytes() > ReplyGate.MAX_HELD_BYTES_PER_CLIENT
                        || (touchesData && gate.heldBytes() > maxBytes.getAsLong() / HELD_DIVISOR))) {
            return true;
        }
        Connection connection = client.connection();
        long unread = connection.pendingBytes();
        // Many clients read only after writing their whole pipeline, so throttling those would deadlock. Subscribers
        // are exempt too, because only their next request can stop their messages.
        return unread > ReplyGate.MAX_HELD_BYTES_PER_CLIENT
                && unread > maxBytes.getAsLong() / CLIENT_DIVISOR
                && connection.inputBytes() <= Connection.MAX_BYTES_AHEAD
                && client.subscriptions().count() == 0;
    }

    /// Reserves buffer space for a reply. This may disconnect any client, including the receiver.
    ///
    /// @param replyBytes excludes large values that are sent directly from the store
    public void reserveOutput(Client receiver, int replyBytes) {
        keepWithinCap(receiver, replyBytes);
        if (replyBytes > SMALL_REPLY_BYTES && !pressure.reserve(replyBytes) && receiver.isOrdinary()) {
            log.warning("Closing client id=" + receiver.id() + " addr="
                    + receiver.connection().remoteAddress() + ": there is no memory for its " + replyBytes
                    + " bytes of output. Raise " + MemoryBudget.LIMIT_NAME);
            gate.drop(receiver);
        }
    }

    private void keepWithinCap(Client receiver, int replyBytes) {
        long max = maxBytes.getAsLong();
        estimatedBytes += ReplyGate.costOf(replyBytes);
        if (estimatedBytes <= max) {
            return;
        }
        List<Share> largestFirst = count(receiver, replyBytes);
        estimatedBytes = largestFirst.stream().mapToLong(Share::bytes).sum();
        long lingeringBytes = 0;
        for (Share share : largestFirst) {
            if (estimatedBytes <= max - max / SPARE_DIVISOR) {
                break;
            }
            close(share, max);
            estimatedBytes -= share.bytes;
            lingeringBytes += share.client.connection().pendingBytes();
        }
        // I/O threads free a closed connection's buffers asynchronously, so a large reply cannot use that space yet.
        estimatedBytes += lingeringBytes;
        if (estimatedBytes > max + max / SPARE_DIVISOR && replyBytes > SMALL_REPLY_BYTES) {
            close(new Share(receiver, replyBytes), max);
        }
    }

    private List<Share> count(Client receiver, int replyBytes) {
        List<Share> shares = new ArrayList<>();
        for (Client client : clients.all()) {
            long bytes = client.connection().pendingBytes()
                    + client.heldBytes()
                    - client.connection().sharedOutputBytes()
                    + (client.equals(receiver) ? replyBytes : 0);
            if (bytes > 0 && client.kind() == Client.Kind.NORMAL) {
                shares.add(new Share(client, bytes));
            }
        }
        shares.sort(Comparator.comparingLong(Share::bytes).reversed());
        return shares;
    }

    private void close(Share share, long max) {
        Client client = share.client;
        if (!client.isClosing()) {
            log.warning(
                    "Client id=" + client.id() + " addr=" + client.connection().remoteAddress()
                            + " closed for overcoming of output buffer limits: " + share.bytes
                            + " bytes are pending, and the limit for all clients is " + max);
        }
        gate.drop(client);
    }
}
