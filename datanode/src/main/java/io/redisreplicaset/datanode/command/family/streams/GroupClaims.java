package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// XCLAIM and XAUTOCLAIM: transfer pending entries to another consumer.
final class GroupClaims {
    private static final long DEFAULT_COUNT = 100;

    /// XAUTOCLAIM scans at most COUNT times this many pending entries.
    private static final long ATTEMPTS_PER_ENTRY = 10;

    private static final long MAX_COUNT = Long.MAX_VALUE / 16;

    /// An upper bound on the reply size of a stream ID or an array header.
    private static final long ID_BYTES = 64;

    private GroupClaims() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xclaim", -6, "5.0.0", "Transfers pending entries to another consumer.")
                .arguments("""
                        key group consumer min-idle-time id... [IDLE=ms:integer]
                        [TIME=unix-time-milliseconds:unix-time] [RETRYCOUNT=count:integer] [FORCE] [JUSTID]
                        [LASTID=lastid]
                        """)
                .complexity("O(log N)")
                .hints("nondeterministic_output")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(GroupClaims::claim));
        table.add(define(
                        CommandGroup.STREAM,
                        "xautoclaim",
                        -6,
                        "6.2.0",
                        "Scans for idle pending entries and transfers them to a consumer.")
                .arguments("key group consumer min-idle-time start [COUNT=count:integer] [JUSTID]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(WRITE, FAST)
                .key(KeyUse.REMOVES)
                .runs(GroupClaims::claimNext));
    }

    private static long minIdle(Invocation in) {
        String errorText =
                "ERR Invalid min-idle-time argument for " + in.spec().name().toUpperCase(Locale.ROOT);
        return Math.max(0, in.longArgument(4, Long.MIN_VALUE, Long.MAX_VALUE, errorText));
    }

    /// The XCLAIM options after the IDs.
    private static final class Options {
        private final Invocation in;
        private boolean isForced;
        private boolean wantsIds;
        private long deliveries = -1;
        private long delivered;
        private StreamId last = StreamId.FIRST;

        Options(Invocation in, int first) {
            this.in = in;
            this.delivered = in.nowMillis();
            for (int i = first; i < in.count(); i++) {
                i += parse(i, i + 1 < in.count());
            }
        }

        /// Parses one XCLAIM option, and returns the number of arguments consumed after its keyword.
        private int parse(int at, boolean hasMore) {
            if (in.is(at, "force")) {
                isForced = true;
                return 0;
            }
            if (in.is(at, "justid")) {
                wantsIds = true;
                return 0;
            }
            if (hasMore && in.is(at, "idle")) {
                deliveredAt(in.nowMillis() - number(at, "IDLE"));
            } else if (hasMore && in.is(at, "time")) {
                deliveredAt(number(at, "TIME"));
            } else if (hasMore && in.is(at, "retrycount")) {
                deliveries = number(at, "RETRYCOUNT");
            } else if (hasMore && in.is(at, "lastid")) {
                last = Ids.parseStrict(in, at + 1);
            } else {
                throw new ErrorReply("ERR Unrecognized XCLAIM option '" + in.text(at) + "'");
            }
            return 1;
        }

        private long number(int at, String option) {
            String errorText = "ERR Invalid " + option + " option argument for XCLAIM";
            return in.longArgument(at + 1, Long.MIN_VALUE, Long.MAX_VALUE, errorText);
        }

        /// Sets the delivery time from XCLAIM's IDLE or TIME option. A negative or future time becomes the
        /// current time, because the client's clock may be wrong.
        private void deliveredAt(long millis) {
            delivered = millis < 0 || millis > in.nowMillis() ? in.nowMillis() : millis;
        }
    }

    private static void claim(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        ConsumerGroupChanges work = work(in, stream);
        long minIdle = minIdle(in);
        List<StreamId> ids = new ArrayList<>();
        for (int i = 5; i < in.count(); i++) {
            StreamId id = Ids.parse(in.text(i), 0);
            if (id == null) {
                break;
            }
            ids.add(id);
        }
        Options options = new Options(in, 5 + ids.size());
        if (!work.group.reservePending(options.isForced ? ids.size() : 0)) {
            throw ErrorReply.memoryRefused();
        }
        in.propagateNoRequest();
        boolean isFurther = options.last.isAfter(work.group.lastId());
        if (isFurther) {
            work.group.delivered(options.last, work.group.read());
        }
        int mark = in.reply().length();
        int end = mark;
        int claimed = 0;
        long dirtyBefore = in.dirty();
        try {
            for (int i = 0; i < ids.size() && work.mayClaimMore(); i++) {
                claimed += claim(in, work, ids.get(i), minIdle, options) ? 1 : 0;
                end = in.reply().length();
            }
        } catch (RespOverflowException tooLarge) {
            if (in.dirty() == dirtyBefore && !isFurther) {
                throw tooLarge;
            }
            in.node().changeBuffer().stopEarly(in, ErrorReply.replyTooLarge());
            in.reply().truncate(end); // the reply is full: drop the half-written entry, which stays unclaimed
        } finally {
            if (isFurther && in.dirty() == dirtyBefore) {
                work.propagateLastId(); // nothing was claimed, so replicas need an XGROUP SETID to learn the new LASTID
                in.changed();
            }
        }
        in.reply().insertArrayHeader(mark, claimed);
        work.attempted(in.bytes(3));
    }

    private static ConsumerGroupChanges work(Invocation in, @Nullable StreamValue stream) {
        ConsumerGroup group = GroupCommands.groupOf(in, stream);
        return new ConsumerGroupChanges(in, 1, Objects.requireNonNull(stream), group);
    }

    /// Claims one entry if eligible, and returns whether the entry was claimed.
    private static boolean claim(Invocation in, ConsumerGroupChanges work, StreamId id, long minIdle, Options options) {
        PendingEntry entry = work.group.pending(id);
        if (!work.stream.has(id)) {
            if (entry != null) {
                work.dropPending(entry);
            }
            return false;
        }
        boolean isBusy = entry != null && !entry.isIdleFor(minIdle, in.nowMillis());
        if (isBusy || (entry == null && !options.isForced)) {
            return false;
        }
        long before = entry == null ? 1 : entry.deliveries();
        long after = entry == null ? 2 : entry.nextDeliveries();
        long deliveries = options.deliveries >= 0 ? options.deliveries : options.wantsIds ? before : after;
        work.claim(id, options.delivered, deliveries, options.wantsIds, ID_BYTES);
        return true;
    }

    private static void claimNext(Invocation in) {
        long minIdle = minIdle(in);
        StreamId from = Ids.from(in, 5);
        long max = DEFAULT_COUNT;
        boolean wantsIds = false;
        for (int i = 6; i < in.count(); i++) {
            if (in.is(i, "count") && i + 1 < in.count()) {
                max = in.longArgument(++i, 1, MAX_COUNT, "ERR COUNT must be > 0");
            } else if (in.is(i, "justid")) {
                wantsIds = true;
            } else {
                throw ErrorReply.syntax();
            }
        }
        ConsumerGroupChanges work = work(in, in.stream(in.lookupWrite(1)));
        if (!work.group.reservePending(0)) {
            throw ErrorReply.memoryRefused();
        }
        in.propagateNoRequest();
        in.reply().array(3);
        new Search(in, work, minIdle, wantsIds).run(from, max);
        work.attempted(in.bytes(3));
    }

    /// Scans a group's pending entries for XAUTOCLAIM. The scan stops early if the reply reaches its size limit.
    private static final class Search {
        private final Invocation in;
        private final ConsumerGroupChanges work;
        private final long minIdle;
        private final boolean wantsIds;
        private final List<StreamId> deleted = new ArrayList<>();
        private int claimed;

        Search(Invocation in, ConsumerGroupChanges work, long minIdle, boolean wantsIds) {
            this.in = in;
            this.work = work;
            this.minIdle = minIdle;
            this.wantsIds = wantsIds;
        }

        /// Claims entries starting at `first`. Replies with the next cursor, the claimed entries and the deleted IDs.
        void run(StreamId first, long max) {
            int mark = in.reply().length();
            int end = mark;
            PendingEntry entry = work.group.pendingFrom(first);
            try {
                for (long attempts = max * ATTEMPTS_PER_ENTRY;
                        attempts > 0 && found() < max && entry != null && work.mayClaimMore();
                        attempts--) {
                    StreamId id = entry.id();
                    tryClaim(id, entry);
                    end = in.reply().length();
                    entry = id.equals(StreamId.LAST) ? null : work.group.pendingFrom(id.next());
                }
            } catch (RespOverflowException tooLarge) {
                if (found() == 0) {
                    throw tooLarge;
                }
                in.node().changeBuffer().stopEarly(in, ErrorReply.replyTooLarge());
                in.reply().truncate(end);
            }
            in.reply().insertArrayHeader(mark, claimed);
            in.reply().bulkAt(mark, Ids.bytes(entry == null ? StreamId.FIRST : entry.id()));
            in.reply().array(deleted.size());
            deleted.forEach(id -> EntryReply.id(in.reply(), id));
        }

        private long found() {
            return (long) claimed + deleted.size();
        }

        private void tryClaim(StreamId id, PendingEntry entry) {
            // Bytes to keep free for the rest of the XAUTOCLAIM reply: two array headers, the cursor and the IDs of
            // deleted entries.
            long trailerBytes = (deleted.size() + 4L) * ID_BYTES;
            if (!work.stream.has(id)) {
                in.reply().reserve(trailerBytes);
                work.dropPending(entry);
                deleted.add(id);
            } else if (entry.isIdleFor(minIdle, in.nowMillis())) {
                long deliveries = wantsIds ? entry.deliveries() : entry.nextDeliveries();
                work.claim(id, in.nowMillis(), deliveries, wantsIds, trailerBytes);
                claimed++;
            }
        }
    }
}
