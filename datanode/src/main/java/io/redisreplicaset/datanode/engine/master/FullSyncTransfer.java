package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTail;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Sends an RDB file to one replica at the replica's pace, possibly while the file is still being written.
///
/// ```
///   WAITING --first bytes written (all bytes, if the length is sent first)--> SENDING --last byte sent--> SENT
/// ```
final class FullSyncTransfer {
    /// The time for sending in one event-loop iteration. TLS takes 40 ms per MiB until the JIT has compiled it.
    private static final long SLICE_NANOS = 500_000;

    private static final long MAX_PAUSE_NANOS = 50_000_000;

    private final Environment env;
    private final NodeStats stats;
    private final ReplicaPeer replica;
    private final SnapshotTail tail;

    /// The random EOF mark for an RDB that is sent while being written; null for a length-prefixed transfer.
    private final SnapshotFraming.@Nullable UntilMark mark;

    private boolean isBegun;
    private boolean isOutOfTime;
    private long resumeNanos;

    FullSyncTransfer(
            Environment env, NodeStats stats, ReplicaPeer replica, SnapshotTail tail, boolean isSentWhileWritten) {
        this.env = env;
        this.stats = stats;
        this.replica = replica;
        this.tail = tail;
        this.mark = isSentWhileWritten ? new SnapshotFraming.UntilMark(env.newId()) : null;
    }

    ReplicaPeer replica() {
        return replica;
    }

    boolean isSentWhileWritten() {
        return mark != null;
    }

    /// Whether the RDB is completely written, so that the transfer no longer depends on the snapshot job.
    boolean isFullyWritten() {
        return tail.isComplete();
    }

    /// Sends the available RDB bytes until the connection is full or the time slice is over. Clients get back the time
    /// by which a slice overran, because one event-loop iteration reads only a small part of a pipeline.
    ///
    /// @return whether the whole RDB has been sent
    boolean sendAvailable() {
        long nowNanos = env.clock().nanos();
        if (isOutOfTime && nowNanos - resumeNanos < 0) {
            return false;
        }
        long deadline = nowNanos + SLICE_NANOS;
        isOutOfTime = false;
        while (!isOutOfTime && mayBegin() && replica.output().canTakeMore()) {
            ByteBuf block = tail.next();
            if (block == null) {
                break;
            }
            begin();
            write(block);
            replica.output().flush();
            long overrunNanos = env.clock().nanos() - deadline;
            isOutOfTime = overrunNanos > 0;
            resumeNanos = deadline + overrunNanos + Math.min(overrunNanos, MAX_PAUSE_NANOS);
        }
        boolean isSent = isBegun && tail.isConsumed();
        if (isSent && mark != null) {
            write(Unpooled.copiedBuffer(mark.mark(), StandardCharsets.ISO_8859_1));
            replica.output().flush();
        }
        return isSent;
    }

    /// The time until [#sendAvailable] must run again; `Long.MAX_VALUE` while it waits for the connection or the RDB.
    long nanosUntilNextRun() {
        return isOutOfTime ? Math.max(0, resumeNanos - env.clock().nanos()) : Long.MAX_VALUE;
    }

    private boolean mayBegin() {
        return mark != null || tail.isComplete();
    }

    private void begin() {
        if (!isBegun) {
            isBegun = true;
            SnapshotFraming framing = mark == null ? new SnapshotFraming.OfLength(tail.length()) : mark;
            replica.attachedSession().snapshotBegan(framing, env.clock().nanos());
            write(Unpooled.copiedBuffer(framing.header() + "\r\n", StandardCharsets.ISO_8859_1));
        }
    }

    private void write(ByteBuf bytes) {
        stats.replicationOutputBytes += bytes.readableBytes();
        replica.output().write(bytes);
    }

    /// The reason why the transfer cannot complete; null if it has not failed.
    @Nullable
    String failure() {
        return tail.failure();
    }

    void close() {
        tail.close();
    }
}
