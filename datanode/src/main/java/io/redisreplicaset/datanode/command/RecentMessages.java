package io.redisreplicaset.datanode.command;

import java.util.ArrayList;
import java.util.List;

/// What was published in the first moments of a mastership. Subscribers who are carried over from the master before
/// arrive a little later than the first publishers, and must miss nothing.
public final class RecentMessages {
    /// As long as a carried client waits for a master.
    static final long KEPT_NANOS = 5_000_000_000L;

    static final long MOST_BYTES = 4L * 1024 * 1024;

    /// What the objects take that keep a message.
    private static final int ENTRY_BYTES = 64;

    private static final long NOT_KEPT = Long.MAX_VALUE;

    @SuppressWarnings("ArrayRecordComponent") // never compared, and nobody changes them
    record Message(boolean isOfShard, byte[] channel, byte[] text) {}

    private List<Message> messages = List.of();
    private long bytes;
    private long sinceOffset = NOT_KEPT;
    private long beganNanos;

    /// This node writes the history from `offset` on.
    public void keepFrom(long offset, long nowNanos) {
        messages = new ArrayList<>();
        bytes = 0;
        sinceOffset = offset;
        beganNanos = nowNanos;
    }

    /// Whether these are all messages that somebody has missed who listened to another master up to `offset`.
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

    /// The arrays are kept, not copied.
    void add(boolean isOfShard, byte[] channel, byte[] text) {
        if (sinceOffset == NOT_KEPT) {
            return;
        }
        bytes += (long) ENTRY_BYTES + channel.length + text.length;
        if (bytes > MOST_BYTES) {
            forget();
        } else {
            messages.add(new Message(isOfShard, channel, text));
        }
    }

    List<Message> all() {
        return messages;
    }
}
