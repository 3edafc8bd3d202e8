package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.backlog.BacklogReader;
import io.redisreplicaset.datanode.replication.master.ArchiveFeed;
import io.redisreplicaset.datanode.replication.master.CommitFeed;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Writes the replication stream, and the notices between its commands, to the connections of online replicas.
final class StreamSender {
    /// A long event-loop iteration sends its writes in parts of this size, so that replicas work in parallel with it.
    static final long MID_ITERATION_BYTES = 16 * 1024;

    private final Clock clock;
    private final NodeStats stats;
    private final WritePath writePath;
    private final List<ReplicaPeer> attached;
    private final BooleanSupplier isServingMaster;

    /// The end of the stream that was last offered to the replicas.
    private long pumpedOffset;

    /// @param attached a live view of the replicas
    StreamSender(
            Clock clock,
            NodeStats stats,
            WritePath writePath,
            List<ReplicaPeer> attached,
            BooleanSupplier isServingMaster) {
        this.clock = clock;
        this.stats = stats;
        this.writePath = writePath;
        this.attached = attached;
        this.isServingMaster = isServingMaster;
    }

    /// Whether a [#pump] outside the end of an iteration may have anything to send.
    boolean hasWorkFor(Occasion occasion, long nowNanos) {
        return occasion == Occasion.MID_ITERATION
                ? writePath.stream().offset() - pumpedOffset >= MID_ITERATION_BYTES
                : nanosUntilNextRun(nowNanos) != Long.MAX_VALUE;
    }

    void pump(long commitOffset, Occasion occasion, long nowNanos) {
        pumpedOffset = writePath.stream().offset();
        for (int i = 0; i < attached.size(); i++) {
            ReplicaPeer peer = attached.get(i);
            BacklogReader reader = peer.reader();
            peer.isDeferred = false;
            if (reader != null && takesStream(peer)) {
                long unsentBytes = peer.limit(pumpedOffset, commitOffset) - reader.nextOffset() + 1;
                peer.isDeferred = unsentBytes > 0 && !peer.pacer.isDue(occasion, unsentBytes, commitOffset, nowNanos);
                if (!peer.isDeferred && send(peer, reader, commitOffset)) {
                    peer.pacer.sent(nowNanos);
                }
            }
        }
    }

    private boolean takesStream(ReplicaPeer peer) {
        // The time notices of a master that may have a successor would claim that nothing was written.
        return peer.attachedSession().isOnline() && (peer.archive == null || isServingMaster.getAsBoolean());
    }

    /// The time until a deferred send is due; 0 if writes ran after the last [#pump].
    long nanosUntilNextRun(long nowNanos) {
        long nanos = !attached.isEmpty() && pumpedOffset != writePath.stream().offset() ? 0 : Long.MAX_VALUE;
        for (int i = 0; i < attached.size(); i++) {
            ReplicaPeer peer = attached.get(i);
            if (peer.isDeferred) {
                nanos = Math.min(nanos, peer.pacer.nanosUntilDue(nowNanos));
            }
        }
        return nanos;
    }

    /// Writes until the connection is full, and returns whether there was anything to write.
    private boolean send(ReplicaPeer peer, BacklogReader reader, long commitOffset) {
        ReplicaOutput output = peer.output();
        boolean hasWritten = false;
        while (output.canTakeMore()) {
            ByteBuf slice = next(peer, reader, commitOffset);
            if (slice == null) {
                break;
            }
            stats.replicationOutputBytes += slice.readableBytes();
            output.write(slice);
            hasWritten = true;
        }
        if (hasWritten) {
            output.flush();
        }
        return hasWritten;
    }

    /// Returns the next bytes to send: the replication stream, or a notice between two of its commands.
    private @Nullable ByteBuf next(ReplicaPeer peer, BacklogReader reader, long commitOffset) {
        if (peer.archive != null) {
            return next(reader, peer.archive, commitOffset);
        }
        return peer.commits == null
                ? reader.nextUpTo(peer.limit(pumpedOffset, commitOffset))
                : next(reader, peer.commits, commitOffset);
    }

    private @Nullable ByteBuf next(BacklogReader reader, ArchiveFeed feed, long commitOffset) {
        if (feed.beginIfDue(pumpedOffset, clock.unixMillis(), clock.nanos())) {
            // The archiver may end a segment here, and resume without the last time record.
            writePath.propagation().repeatTime();
        }
        byte[] notice = feed.finish(reader.nextOffset() - 1);
        return notice == null ? reader.nextUpTo(feed.limit(commitOffset)) : Unpooled.wrappedBuffer(notice);
    }

    private @Nullable ByteBuf next(BacklogReader reader, CommitFeed commits, long commitOffset) {
        OptionalLong notice =
                commits.next(reader.nextOffset() - 1, writePath.stream().offset(), commitOffset);
        return notice.isPresent()
                ? Unpooled.wrappedBuffer(CommitNotice.encode(notice.getAsLong()))
                : reader.nextUpTo(commits.boundary());
    }
}
