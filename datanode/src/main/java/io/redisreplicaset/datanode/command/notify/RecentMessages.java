package io.redisreplicaset.datanode.command.notify;

import java.util.ArrayList;
import java.util.List;

/// Buffers the Pub/Sub messages published just after this node becomes master, for replay. In a switchover the old
/// master hands its subscribers over, and they can arrive after the first publishers.
public final class RecentMessages {
    /// How long messages are buffered after a promotion: as long as a client connection may wait for the new master
    /// during a switchover.
    static final long KEPT_NANOS = 5_000_000_000L;

    static final long MAX_BYTES = 4L * 1024 * 1024;

    /// The heap overhead per buffered message.
    private static final int ENTRY_BYTES = 64;

    private static final long NOT_KEPT = Long.MAX_VALUE;

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record Message(boolean isOfShard, byte[] channel, byte[] text) {}

    private List<Message> messages = List.of();
    private long bytes;
    private long sinceOffset = NOT_KEPT;
    private long beganNanos;

    /// Starts buffering when this node becomes master at replication offset `offset`.
    public void keepFrom(long offset, long nowNanos) {
        messages = new ArrayList<>();
        bytes = 0;
        sinceOffset = offset;
        beganNanos = nowNanos;
    }

    /// Whether the buffer has every message missed by a subscriber that left the previous master at `offset`.
    public boolean areAllSince(long offset) {
        return sinceOffset <= offset;
    }

    public void expire(long nowNanos) {
        if (sinceOffset != NOT_KEPT && nowNanos - beganNanos >= KEPT_NANOS) {
            forget();
        }
    }

    public void forget() {
        messages = List.of();
        sinceOffset = NOT_KEPT;
    }

    /// Buffers a published message if buffering is active. The arrays are not copied, so they must not change.
    void add(boolean isOfShard, byte[] channel, byte[] text) {
        if (sinceOffset == NOT_KEPT) {
            return;
        }
        bytes += (long) ENTRY_BYTES + channel.length + text.length;
        if (bytes > MAX_BYTES) {
            forget();
        } else {
            messages.add(new Message(isOfShard, channel, text));
        }
    }

    List<Message> all() {
        return messages;
    }
}
