package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The arguments of XREAD and XREADGROUP.
final class ReadOptions {
    private static final String UNBALANCED_XREAD =
            "Unbalanced 'xread' list of streams: for each stream key an ID or '$' must be specified.";
    private static final String UNBALANCED_XREADGROUP =
            "Unbalanced 'xreadgroup' list of streams: for each stream key an ID or '>' must be specified.";
    /// The longest BLOCK timeout, about 146 years. Adding it to the current time cannot overflow.
    private static final long MAX_NANOS = Long.MAX_VALUE / 2;

    /// Keeps a consumer with a very short CLAIM time from polling in a busy loop.
    private static final long MIN_CLAIM_WAIT_MILLIS = 100;

    private final Invocation in;
    private final boolean isOfGroup;
    private boolean blocks;
    private long timeoutNanos;
    private long max;
    private long minIdleMillis = -1;
    private boolean needsNoAcknowledgement;

    /// The argument index of the group name, which the consumer name follows.
    private int groupAt;

    private int firstKey;
    private int keys;

    private ReadOptions(Invocation in, boolean isOfGroup) {
        this.in = in;
        this.isOfGroup = isOfGroup;
    }

    static ReadOptions parse(Invocation in, boolean isOfGroup) {
        ReadOptions options = new ReadOptions(in, isOfGroup);
        int at = 1;
        while (at < in.count() && options.firstKey == 0) {
            at = options.parse(at);
        }
        if (options.firstKey == 0) {
            throw ErrorReply.syntax();
        }
        StreamCommands.require(!isOfGroup || options.groupAt != 0, "Missing GROUP option for XREADGROUP");
        return options;
    }

    /// Parses one option, and returns the argument index of the next.
    private int parse(int at) {
        int more = in.count() - at - 1;
        if (more >= 1 && in.is(at, "block")) {
            blocks = true;
            timeoutNanos = Math.min(MAX_NANOS, TimeUnit.MILLISECONDS.toNanos(in.timeoutMillis(at + 1)));
            return at + 2;
        }
        if (more >= 1 && in.is(at, "count")) {
            max = Math.max(0, in.longArgument(at + 1));
            return at + 2;
        }
        if (more >= 1 && in.is(at, "streams")) {
            StreamCommands.require(more % 2 == 0, isOfGroup ? UNBALANCED_XREADGROUP : UNBALANCED_XREAD);
            firstKey = at + 1;
            keys = more / 2;
            return in.count();
        }
        if (more >= 2 && in.is(at, "group")) {
            requireGroup("GROUP");
            groupAt = at + 1;
            return at + 3;
        }
        if (more >= 1 && in.is(at, "claim")) {
            requireGroup("CLAIM");
            minIdleMillis = in.longArgument(
                    at + 1, Long.MIN_VALUE, Long.MAX_VALUE, "ERR min-idle-time is not an integer or out of range");
            StreamCommands.require(minIdleMillis >= 0, "min-idle-time must be a positive integer");
            return at + 2;
        }
        if (in.is(at, "noack")) {
            requireGroup("NOACK");
            needsNoAcknowledgement = true;
            return at + 1;
        }
        throw ErrorReply.syntax();
    }

    private void requireGroup(String option) {
        StreamCommands.require(
                isOfGroup, "The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
    }

    boolean claims() {
        return minIdleMillis >= 0;
    }

    long minIdleMillis() {
        return minIdleMillis;
    }

    /// Shortens the BLOCK timeout. Only a change to a key wakes a blocked client, so a read with CLAIM times out when
    /// an entry can have become idle, and the consumer's next request claims it.
    void blockAtMost(long millis) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(Math.max(MIN_CLAIM_WAIT_MILLIS, millis));
        timeoutNanos = Math.min(nanos, timeoutNanos == 0 ? MAX_NANOS : timeoutNanos);
    }

    boolean blocks() {
        return blocks;
    }

    /// The BLOCK timeout; 0 means no timeout.
    long timeoutNanos() {
        return timeoutNanos;
    }

    /// COUNT: the maximum number of entries per stream; 0 for all.
    long max() {
        return max;
    }

    boolean needsNoAcknowledgement() {
        return needsNoAcknowledgement;
    }

    int groupAt() {
        return groupAt;
    }

    int firstKey() {
        return firstKey;
    }

    int keys() {
        return keys;
    }

    /// The argument index of the ID that belongs to a key.
    int idAt(int keyIndex) {
        return keyIndex + keys;
    }

    /// Describes where the keys are in XREAD and XREADGROUP: after the STREAMS keyword. As in Redis, the keys count
    /// as read-only even for XREADGROUP.
    ///
    /// Keep the options below in sync with [#parse(int)]. Their values must be skipped in the search for STREAMS.
    static KeySpec keySpec(int reportedFrom) {
        return new KeySpec.HalfAfterOption(
                "streams", reportedFrom, Map.of("block", 1, "count", 1, "group", 2, "claim", 1), KeyUse.READS);
    }
}
