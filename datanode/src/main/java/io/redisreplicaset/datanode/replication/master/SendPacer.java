package io.redisreplicaset.datanode.replication.master;

import io.redisreplicaset.datanode.replication.CommitNotice;

/// Decides when a master sends its new writes to one replica. A send costs both sides a system call and the replica a
/// wakeup, which is more than the commands cost. So beyond one send per [#INTERVAL_NANOS], writes are batched:
///
/// | replica | gets new writes |
/// |---|---|
/// | one whose ack was needed for the commit offset | at once |
/// | any other under `Quorum` | once per interval |
/// | an asynchronous one | once per interval, and whenever the main thread runs out of work |
///
/// A write waits for at most one interval and the event-loop iteration that is then running. A replica that slows down
/// thus loses its place in the quorum to another.
public final class SendPacer {
    static final long INTERVAL_NANOS = 1_000_000;

    /// This many sends in quick succession are not delayed, so that only sustained load is batched.
    static final int BURST_SENDS = 32;

    /// A larger batch saves little, and would take the replica more than one read. It must stay below the lag
    /// at which [CatchUpThrottle] counts a replica as behind.
    static final long MAX_BATCH_BYTES = 48 * 1024;

    /// So few waiting clients are limited by latency, not CPU time. They are faster if all replicas race for the
    /// quorum.
    static final int FEW_HELD_REPLIES = 4;

    /// Why the stream is offered to the replicas.
    public enum Occasion {
        /// One client's requests have run, and the event-loop iteration goes on.
        MID_ITERATION,
        END_OF_ITERATION,
        BEFORE_SLEEP,
        /// Nothing may be delayed, as when a client is blocked in WAIT.
        URGENT
    }

    private long nextSendNanos;

    /// The last offset that was acknowledged over this connection before a quorum had it.
    private long neededAckOffset;

    public SendPacer(long nowNanos) {
        nextSendNanos = nowNanos - BURST_SENDS * INTERVAL_NANOS;
    }

    /// The occasion at the end of a master's event-loop iteration.
    public static Occasion endOfIteration(int heldReplies) {
        return heldReplies > 0 && heldReplies <= FEW_HELD_REPLIES ? Occasion.URGENT : Occasion.END_OF_ITERATION;
    }

    /// Records an ack of the replica, or one that it relays.
    ///
    /// @param commitOffset the commit offset before this ack is counted
    public void acked(long offset, long commitOffset) {
        if (offset > commitOffset) {
            neededAckOffset = Math.max(neededAckOffset, offset);
        }
    }

    /// @param commitOffset [CommitNotice#UNTRACKED] if writes need no quorum
    public boolean isDue(Occasion occasion, long unsentBytes, long commitOffset, long nowNanos) {
        if (occasion == Occasion.URGENT || unsentBytes >= MAX_BATCH_BYTES || nanosUntilDue(nowNanos) == 0) {
            return true;
        }
        return commitOffset == CommitNotice.UNTRACKED
                ? occasion == Occasion.BEFORE_SLEEP
                : neededAckOffset >= commitOffset;
    }

    public void sent(long nowNanos) {
        nextSendNanos = Math.clamp(nextSendNanos, nowNanos - BURST_SENDS * INTERVAL_NANOS, nowNanos) + INTERVAL_NANOS;
    }

    public long nanosUntilDue(long nowNanos) {
        return Math.max(0, nextSendNanos - nowNanos);
    }
}
