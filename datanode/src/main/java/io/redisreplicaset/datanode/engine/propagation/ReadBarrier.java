package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Implements `linearizable-reads`: a reply waits in the [ReplyGate] until a quorum has acknowledged a byte that was
/// appended to the replication stream *after* its command ran.
///
/// An election fences a member of every write quorum, and a fenced voter acknowledges nothing of an older epoch. That
/// acknowledgement therefore proves, without a clock, that no newer master existed when the command ran.
///
/// Any later write supplies the byte. Otherwise one PING, which every replica understands, does so for all replies of
/// an event-loop iteration.
public final class ReadBarrier {
    private static final byte[] PING = Ascii.bytes("*1\r\n$4\r\nPING\r\n");
    private static final long NONE = -1;

    /// The commands that reveal replicated data although their flags do not say so. Even an empty or aborted EXEC
    /// reveals whether a watched key has changed.
    private static final Set<String> UNFLAGGED_READS =
            Set.of("exec", "cluster|countkeysinslot", "cluster|getkeysinslot", "function|list", "function|dump");

    private final boolean isEnabled;
    private final ReplicationStream stream;
    private final Propagation propagation;
    private BooleanSupplier followsUpstream = () -> false;

    /// The replication offset at the latest reply that waits for a later byte.
    private long lastReadOffset = NONE;

    public ReadBarrier(boolean isEnabled, ReplicationStream stream, Propagation propagation) {
        this.isEnabled = isEnabled;
        this.stream = stream;
        this.propagation = propagation;
    }

    /// Sets the condition under which this node copies another server's stream, and so serves a replica's reads.
    public void suspendWhile(BooleanSupplier condition) {
        followsUpstream = condition;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /// Whether the command's reply may depend on replicated data.
    public static boolean revealsData(CommandSpec spec) {
        return spec.isData() || UNFLAGGED_READS.contains(spec.name());
    }

    private boolean isActive() {
        return isEnabled && !followsUpstream.getAsBoolean();
    }

    /// Whether the command's reply needs the barrier. Such a command advances the replication offset, so it must wait
    /// wherever writes are paused to keep that offset still.
    public boolean covers(CommandSpec spec) {
        return isActive() && revealsData(spec);
    }

    /// Registers a reply that was just produced, and returns the offset that a quorum must reach before it is sent.
    public long register(boolean revealsData) {
        if (!revealsData || !isActive()) {
            return stream.offset();
        }
        lastReadOffset = stream.offset();
        return lastReadOffset + 1;
    }

    /// Whether a reply waits for a byte that this node can append now. A fenced master cannot, unless it resumes.
    public boolean isDue() {
        return lastReadOffset == stream.offset() && propagation.isOpen();
    }

    public void appendIfDue() {
        if (isDue()) {
            stream.append(PING, 0, PING.length);
        }
    }
}
