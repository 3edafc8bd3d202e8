package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.BLOCKING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// XREAD and XREADGROUP: read the entries after an ID, optionally blocking until there are some.
///
/// A blocked request is retried when a stream changes. `$` means the last ID at the time of the original request, so it
/// is replaced by that ID before blocking.
final class StreamReads {
    /// A blocked read without COUNT returns at most this many entries when it wakes up. The stream may have grown a
    /// lot during the wait.
    private static final int DEFAULT_COUNT_AFTER_BLOCK = 1000;

    private StreamReads() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.STREAM,
                        "xread",
                        -4,
                        "5.0.0",
                        "Reads the stream entries after an id, optionally blocking for new ones.")
                .arguments("""
                        [COUNT=count:integer] [BLOCK=milliseconds:integer] STREAMS=streams(key... id...)
                        """)
                .complexity("O(N)")
                .flags(READONLY, BLOCKING)
                .keys(ReadOptions.keySpec(1))
                .runs(StreamReads::read));
        table.add(define(
                        CommandGroup.STREAM,
                        "xreadgroup",
                        -7,
                        "5.0.0",
                        "Reads stream entries as a consumer of a group, optionally blocking for new ones.")
                .arguments("""
                        GROUP=group-block(group consumer) [COUNT=count:integer] [BLOCK=milliseconds:integer]
                        [CLAIM=min-idle-time:integer@8.4.0] [NOACK] STREAMS=streams(key... id...)
                        """)
                .complexity("O(M)")
                .flags(WRITE, BLOCKING)
                .keys(ReadOptions.keySpec(4))
                .runs(StreamReads::readAsConsumer));
    }

    // ---- Reading without a consumer group: XREAD

    private static void read(Invocation in) {
        ReadOptions options = ReadOptions.parse(in, false);
        StreamId[] after = new StreamId[options.keys()];
        for (int i = 0; i < after.length; i++) {
            after[i] = after(in, options, options.firstKey() + i);
        }
        int mark = in.reply().length();
        int served = 0;
        for (int i = 0; i < after.length; i++) {
            int keyIndex = options.firstKey() + i;
            StreamValue stream = streamFor(in, keyIndex);
            if (stream != null && stream.highestId().isAfter(after[i])) {
                begin(in, keyIndex);
                StreamEntries entries = stream.entries(after[i].next(), StreamId.LAST, false);
                EntryReply.entries(in.reply(), entries, max(in, options));
                served++;
            }
        }
        end(in, options, mark, served, () -> withIds(in, options, after));
    }

    private static StreamId after(Invocation in, ReadOptions options, int keyIndex) {
        StreamValue stream = streamFor(in, keyIndex);
        return switch (in.text(options.idAt(keyIndex))) {
            case "$" -> stream == null ? StreamId.FIRST : stream.reader().lastId();
            case "+" ->
                stream == null || stream.size() == 0
                        ? StreamId.FIRST
                        : stream.highestId().previous();
            case ">" ->
                throw new ErrorReply("ERR The > ID can be specified only when calling XREADGROUP using the GROUP"
                        + " <group> <consumer> option.");
            default -> Ids.parseStrict(in, options.idAt(keyIndex));
        };
    }

    /// Returns the stream to read, or null if the key is missing.
    ///
    /// When a blocked XREAD wakes up, it reads only the key that changed. Other keys then return null, and so does
    /// a key that now has another type.
    private static @Nullable StreamValue streamFor(Invocation in, int keyIndex) {
        StoredKey key = in.shouldCheckKey(keyIndex) ? in.lookupRead(keyIndex) : null;
        boolean isOther =
                key != null && in.hasWaited() && !key.encoding().type().equals("stream");
        return isOther ? null : in.stream(key);
    }

    private static Request withIds(Invocation in, ReadOptions options, StreamId[] ids) {
        byte[][] words = new byte[in.count()][];
        for (int i = 0; i < words.length; i++) {
            words[i] = in.bytes(i);
        }
        for (int i = 0; i < ids.length; i++) {
            words[options.idAt(options.firstKey() + i)] = Ids.bytes(ids[i]);
        }
        return Request.of(words);
    }

    // ---- Reply helpers shared by XREAD and XREADGROUP

    private static long max(Invocation in, ReadOptions options) {
        return options.max() == 0 && in.hasWaited() ? DEFAULT_COUNT_AFTER_BLOCK : options.max();
    }

    /// Starts one stream's section of the reply by writing its key.
    private static void begin(Invocation in, int keyIndex) {
        if (in.reply().protocol() == 2) {
            in.reply().array(2);
        }
        in.reply().bulk(in.bytes(keyIndex));
    }

    private static void end(Invocation in, ReadOptions options, int mark, int served, Supplier<Request> again) {
        if (served > 0) {
            in.reply().insertPairsHeader(mark, served);
        } else if (options.blocks()) {
            int first = options.firstKey();
            int last = first + options.keys() - 1;
            Request request = in.hasWaited() ? in.request() : again.get();
            in.waitForKeys(request, first, last, options.timeoutNanos(), true, options.groupAt() != 0);
        } else {
            in.reply().nilArray();
        }
    }

    // ---- Reading as a group's consumer: XREADGROUP

    private static void readAsConsumer(Invocation in) {
        ReadOptions options = ReadOptions.parse(in, true);
        in.propagateNoRequest();
        int end = options.firstKey() + options.keys();
        for (int keyIndex = options.firstKey(); keyIndex < end; keyIndex++) {
            if (in.shouldCheckKey(keyIndex)) {
                work(in, options, keyIndex); // validate every key before delivering anything
            }
        }
        int mark = in.reply().length();
        Deliveries deliveries = new Deliveries(in, options);
        for (int keyIndex = options.firstKey(); keyIndex < end; keyIndex++) {
            if (in.shouldCheckKey(keyIndex)) {
                writeEntries(in, options, keyIndex, deliveries);
            }
        }
        end(in, options, mark, deliveries.streams(), in::request);
        deliveries.commit();
    }

    /// Writes one stream's part of the XREADGROUP reply. The entries are marked as delivered later.
    private static void writeEntries(Invocation in, ReadOptions options, int keyIndex, Deliveries deliveries) {
        ConsumerGroupChanges work = work(in, options, keyIndex);
        deliveries.begin(keyIndex, work);
        if (!in.is(options.idAt(keyIndex), ">")) {
            begin(in, keyIndex);
            deliveries.writePending(work, Ids.parseStrict(in, options.idAt(keyIndex)), options.max());
            return;
        }
        boolean hasNew = work.stream.highestId().isAfter(work.group.lastId());
        if (!hasNew && !options.claims()) {
            return;
        }
        long wanted = max(in, options);
        long max = wanted == 0 ? Long.MAX_VALUE : wanted;
        List<PendingEntry> idle = options.claims() ? idleEntries(in, options, work, max) : List.of();
        if (!hasNew && idle.isEmpty()) {
            return;
        }
        int mark = in.reply().length();
        try {
            begin(in, keyIndex);
            if (!deliveries.writeNew(work, idle, max)) {
                in.reply().truncate(mark);
            }
        } catch (RespOverflowException _) {
            deliveries.stopEarly(0, ErrorReply.replyTooLarge());
            in.reply().truncate(mark); // the reply is full, so leave this stream's entries for the next XREADGROUP
        }
    }

    private static List<PendingEntry> idleEntries(
            Invocation in, ReadOptions options, ConsumerGroupChanges work, long max) {
        IdleEntries idle = IdleEntries.find(work, options.minIdleMillis(), max, in.nowMillis(), new HeapBudget(in));
        options.blockAtMost(idle.nextMillis());
        return idle.entries();
    }

    private static ConsumerGroupChanges work(Invocation in, ReadOptions options, int keyIndex) {
        StoredKey key = in.lookupWrite(keyIndex);
        if (in.hasWaited() && (key == null || !key.encoding().type().equals("stream"))) {
            throw new ErrorReply("UNBLOCKED the stream key no longer exists");
        }
        StreamValue stream = in.stream(key);
        ConsumerGroup group = stream == null ? null : stream.group(in.bytes(options.groupAt()));
        if (stream == null || group == null) {
            throw new ErrorReply(
                    in.hasWaited()
                            ? "NOGROUP the consumer group this client was blocked on no longer exists"
                            : "NOGROUP No such key '" + in.text(keyIndex) + "' or consumer group '"
                                    + in.text(options.groupAt()) + "' in XREADGROUP with GROUP option");
        }
        if (in.is(options.idAt(keyIndex), "$") || in.is(options.idAt(keyIndex), "+")) {
            String id = in.text(options.idAt(keyIndex));
            throw new ErrorReply("ERR The " + id + " ID is meaningless in the context of XREADGROUP: you want to read"
                    + " the history of this consumer by specifying a proper ID, or use the > ID to get new messages."
                    + " The " + id + " ID would just return an empty result set.");
        }
        if (!in.is(options.idAt(keyIndex), ">")) {
            Ids.parseStrict(in, options.idAt(keyIndex));
        }
        return new ConsumerGroupChanges(in, keyIndex, stream, group);
    }
}
