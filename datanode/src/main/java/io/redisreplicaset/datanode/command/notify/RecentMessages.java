package io.redisreplicaset.datanode.command.notify;

import java.util.ArrayList;
import java.util.List;

/// Keeps the Pub/Sub messages published in the first seconds after this node becomes master.
///
/// In a planned change of master, client connections are moved here from the old master. A subscriber may arrive after
/// others have started publishing, so it is sent the messages that it missed.
public final class RecentMessages {
    /// How long a new master keeps Pub/Sub messages for subscribers that are still moving over from the old master.
    /// It matches the longest time that a moving connection may wait.
    static final long KEPT_NANOS = 5_000_000_000L;

    static final long MAX_BYTES = 4L * 1024 * 1024;

    /// The heap overhead per buffered message.
    private static final int ENTRY_BYTES = 64;

    private static final long NOT_KEPT = Long.MAX_VALUE;

    @SuppressWarnings("ArrayRecordComponent") // the array fields are safe: never modified, and equals() is unused
    record Message(boolean isOfShard, byte[] channel, byte[] text) {}

    private List<Message> messages = List.of();
    private long bytes;
    private long sinceOffset = NOT_KEPT;
    private long beganNanos;

    /// Starts keeping published Pub/Sub messages. Called when this node becomes master, at replication offset `offset`.
    public void keepFrom(long offset, long nowNanos) {
        messages = new ArrayList<>();
        bytes = 0;
        sinceOffset = offset;
        beganNanos = nowNanos;
    }

    /// Whether this buffer holds every Pub/Sub message published since the replication offset `offset`. If so, a
    /// subscriber that left the old master at that offset can catch up.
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
