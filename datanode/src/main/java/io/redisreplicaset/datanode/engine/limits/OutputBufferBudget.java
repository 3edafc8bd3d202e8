package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import org.jspecify.annotations.Nullable;

/// Flow control for unsent client output, including replies that wait for replica acks.
///
/// A client with much unsent output has its next request delayed. What it is owed nevertheless goes into chunks, which
/// may be on disk. It is disconnected only when neither memory nor disk has space.
public final class OutputBufferBudget {
    /// A client's requests wait while it has this much unread output, and 1/16 of the window for held replies.
    private static final long MIN_UNREAD_BYTES = ReplyGate.MAX_HELD_BYTES_PER_CLIENT;

    private static final int UNREAD_DIVISOR = 16;

    /// Output goes into chunks if the client has this much unread already.
    private static final long MAX_BUFFERED_BYTES = 4 << 20;

    /// Each client gets this much output without a reservation.
    private static final int FREE_BYTES = 2048;

    private final ReplyGate gate;
    private final MemoryUse use;
    private final Reservations reservations;
    private final LimitReport report;

    public OutputBufferBudget(ReplyGate gate, MemoryUse use, Reservations reservations, LimitReport report) {
        this.gate = gate;
        this.use = use;
        this.reservations = reservations;
        this.report = report;
    }

    /// Whether the client's next request must wait because too much output is still unsent.
    ///
    /// @param touchesData true if the request reads or writes keys, so that its reply would have to wait for
    ///     replica acks
    public boolean postpones(Client client, boolean touchesData) {
        if (gate.heldBytes() > ReplyGate.MAX_HELD_BYTES_PER_CLIENT
                && (client.heldBytes() > ReplyGate.MAX_HELD_BYTES_PER_CLIENT
                        || (touchesData && gate.heldBytes() > use.bufferLimits().heldReplyBytes()))) {
            return true;
        }
        Connection connection = client.connection();
        long unread = connection.pendingBytes();
        // Delay a client that is not reading its replies, with two exceptions. A client that is still sending a long
        // pipeline may read only afterwards, so it would deadlock. A subscriber must still be able to unsubscribe.
        return unread > MIN_UNREAD_BYTES
                && unread > use.bufferLimits().heldReplyBytes() / UNREAD_DIVISOR
                && connection.inputBytes() <= Connection.MAX_BYTES_AHEAD
                && client.subscriptions().count() == 0;
    }

    /// Reserves a network buffer for output.
    ///
    /// @return false if the caller must try [#store], and then [#reserveOrClose]
    public boolean reserveBuffer(Client receiver, int bytes) {
        long unread = receiver.connection().pendingBytes();
        long owed = unread + receiver.heldBytes();
        return owed + bytes < FREE_BYTES
                || (unread < MAX_BUFFERED_BYTES
                        && reservations.reserveBuffer(ReplyGate.costOf(bytes), floorBytes(owed, bytes)));
    }

    /// Output that piles up takes only spare memory. It can arrive within one command, and must leave enough for what
    /// is measured only later, such as the JIT compiler and the sockets that will send it.
    private long floorBytes(long owedBytes, int bytes) {
        return owedBytes >= FREE_BYTES && bytes >= Chunks.MIN_OFF_HEAP_BYTES
                ? use.budget().lowWaterBytes()
                : use.budget().outputFloorBytes();
    }

    /// Copies output into a chunk; null if there is no space. A monitor gets none, so that no writer waits for the disk
    /// because of it.
    public @Nullable SharedBytes store(Client receiver, byte[] bytes, int offset, int length) {
        return length < Chunks.MIN_OFF_HEAP_BYTES || receiver.isMonitor() || !receiver.isOrdinary()
                ? null
                : reservations.store(bytes, offset, length);
    }

    /// Reserves a network buffer from the last free memory, or else disconnects the receiver.
    public boolean reserveOrClose(Client receiver, int bytes) {
        boolean fits = reservations.reserveBuffer(ReplyGate.costOf(bytes), 0) || !receiver.isOrdinary();
        if (!fits) {
            report.closed(receiver, receiver.connection().pendingBytes() + receiver.heldBytes() + bytes);
            gate.drop(receiver);
        }
        return fits;
    }
}
