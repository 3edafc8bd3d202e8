package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamTrim;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Parses the options of XTRIM, and the arguments of XADD before its fields.
final class TrimOptions {
    private static final int DEFAULT_LIMIT_NODES = 100;
    private static final long DEFAULT_LIMIT = 10_000;
    private static final long MAX_LIMIT = 1_000_000;

    private final Invocation in;
    private final boolean isAdd;
    private boolean onlyIfExists;
    private boolean isByLength;
    private boolean isApproximate;
    private long max;
    private StreamId min = StreamId.FIRST;
    private long limit;
    private boolean hasLimit;

    /// The index of the request argument that holds the MAXLEN or MINID value; 0 if neither option is given.
    private int boundAt;

    /// The argument index of the XADD entry id.
    private int idAt;

    private ReferencePolicy policy = ReferencePolicy.KEEPREF;

    /// The argument index of the policy; 0 if there is none.
    private int policyAt;

    private @Nullable IdempotencyOption idempotency;

    private TrimOptions(Invocation in, boolean isAdd) {
        this.in = in;
        this.isAdd = isAdd;
    }

    static TrimOptions parse(Invocation in, boolean isAdd) {
        TrimOptions options = new TrimOptions(in, isAdd);
        int at = 2;
        while (at < in.count() && options.idAt == 0) {
            at = options.parse(at);
        }
        options.check();
        return options;
    }

    /// Parses the option at argument index `at`.
    ///
    /// @return the index of the next argument to parse
    private int parse(int at) {
        boolean hasMore = at + 1 < in.count();
        if (hasMore && (in.is(at, "maxlen") || in.is(at, "minid"))) {
            return parseBound(at);
        }
        if (hasMore && in.is(at, "limit")) {
            limit = in.longArgument(at + 1);
            StreamCommands.require(limit >= 0, "The LIMIT argument must be >= 0.");
            hasLimit = true;
            return at + 2;
        }
        ReferencePolicy given = ReferencePolicy.at(in, at);
        if (given != null && policyAt == 0) {
            policy = given;
            policyAt = at;
            return at + 1;
        }
        if (!isAdd) {
            throw ErrorReply.syntax();
        }
        IdempotencyOption option = IdempotencyOption.parse(in, at);
        if (option != null) {
            StreamCommands.require(idempotency == null, "syntax error, IDMP/IDMPAUTO specified multiple times");
            idempotency = option;
            return option.end();
        }
        if (in.is(at, "nomkstream")) {
            onlyIfExists = true;
        } else {
            idAt = at;
        }
        return at + 1;
    }

    private int parseBound(int at) {
        StreamCommands.require(
                boundAt == 0, "syntax error, MAXLEN and MINID options at the same time are not compatible");
        isByLength = in.is(at, "maxlen");
        boolean hasSign = at + 2 < in.count() && (in.is(at + 1, "~") || in.is(at + 1, "="));
        isApproximate = hasSign && in.is(at + 1, "~");
        boundAt = hasSign ? at + 2 : at + 1;
        if (isByLength) {
            max = in.longArgument(boundAt);
            StreamCommands.require(max >= 0, "The MAXLEN argument must be >= 0.");
        } else {
            min = Ids.parseStrict(in, boundAt);
        }
        return boundAt + 1;
    }

    private void check() {
        if (idAt != 0 && !in.is(idAt, "*")) {
            id(StreamId.FIRST); // parse the entry ID now, so that an invalid ID is the first error reported
            StreamCommands.require(
                    idempotency == null || in.client().isUpstream(),
                    "syntax error, IDMP/IDMPAUTO can be used only with auto-generated IDs");
        }
        StreamCommands.require(
                limit == 0 || boundAt != 0,
                "syntax error, LIMIT cannot be used without specifying a trimming strategy");
        StreamCommands.require(isAdd || boundAt != 0, "syntax error, XTRIM must be called with a trimming strategy");
        if (in.client().isUpstream()) {
            limit = 0; // ignore LIMIT in a replicated command: the master has already made MAXLEN or MINID exact
            return;
        }
        StreamCommands.require(
                !hasLimit || isApproximate, "syntax error, LIMIT cannot be used without the special ~ option");
        if (isApproximate && !hasLimit) {
            long wanted =
                    DEFAULT_LIMIT_NODES * in.node().keyspace().values().limits().streamEntries();
            limit = wanted <= 0 ? DEFAULT_LIMIT : Math.min(wanted, MAX_LIMIT);
        }
    }

    boolean onlyIfExists() {
        return onlyIfExists;
    }

    ReferencePolicy policy() {
        return policy;
    }

    @Nullable
    IdempotencyOption idempotency() {
        return idempotency;
    }

    int idAt() {
        return idAt;
    }

    /// The requested trim; null without MAXLEN or MINID.
    @Nullable
    StreamTrim trim() {
        if (boundAt == 0) {
            return null;
        }
        return isByLength ? StreamTrim.toLength(max, isApproximate, limit) : StreamTrim.toId(min, isApproximate, limit);
    }

    // --- generating the ID of the entry that XADD adds ---

    boolean generatesId() {
        return in.is(idAt, "*") || generatesSequence();
    }

    private boolean generatesSequence() {
        String text = in.text(idAt);
        return text.endsWith("-*") && text.indexOf('-') == text.length() - 2;
    }

    /// Returns the ID for XADD's new entry, filling in any `*`. The caller must check that the result is greater
    /// than `last`, the stream's last ID.
    StreamId id(StreamId last) {
        if (in.is(idAt, "*")) {
            boolean isLater = Long.compareUnsigned(in.nowMillis(), last.millis()) > 0;
            return isLater ? new StreamId(in.nowMillis(), 0) : last.next();
        }
        if (!generatesSequence()) {
            return Ids.parseStrict(in, idAt);
        }
        String text = in.text(idAt);
        StreamId first = Ids.parse(text.substring(0, text.length() - 2), 0);
        if (first == null) {
            throw Ids.invalid();
        }
        boolean isSameTime = first.millis() == last.millis();
        return isSameTime && last.sequence() != -1 ? last.next() : first;
    }

    // --- rewriting XADD and XTRIM for replicas ---

    /// Rewrites the command for deterministic propagation: with the generated id, an exact threshold instead of
    /// `~`, and without KEEPREF (the default) and IDMP, which Redis 7.0 lacks. The fields of XADD are left out.
    ///
    /// @param stream the stream after trimming
    byte[][] toDeterministicCommand(byte @Nullable [] id, StreamValue stream) {
        byte[][] words = new byte[idAt == 0 ? in.count() : idAt + 1][];
        for (int i = 0; i < words.length; i++) {
            words[i] = in.bytes(i);
        }
        if (isApproximate) {
            words[boundAt - 1] = new byte[] {'='};
            words[boundAt] = isByLength ? DecimalText.bytes(stream.size()) : Ids.bytes(firstOf(stream));
        }
        if (id != null) {
            words[idAt] = id;
        }
        return !hasLaterOptions()
                ? words
                : IntStream.range(0, words.length)
                        .filter(i -> !isInLaterOption(i))
                        .mapToObj(i -> words[i])
                        .toArray(byte[][]::new);
    }

    private boolean hasLaterOptions() {
        return policyAt != 0 || idempotency != null;
    }

    private boolean isInLaterOption(int index) {
        return (policyAt != 0 && index == policyAt)
                || (idempotency != null && index >= idempotency.at() && index < idempotency.end());
    }

    /// Returns the exact MINID to send to replicas after an approximate (`~`) trim. This is the ID at which the
    /// stream's first remaining listpack starts, or the maximum ID if none remains.
    private static StreamId firstOf(StreamValue stream) {
        StreamId base = stream.base();
        return base == null ? StreamId.LAST : base;
    }

    /// Whether the options cannot be propagated as they are.
    boolean needsRewrite() {
        return isApproximate || hasLaterOptions();
    }
}
