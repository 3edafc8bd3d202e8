package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.IdempotencyChanges;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.IdempotentId;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamTrim;
import io.redisreplicaset.datanode.value.StreamValue;
import org.jspecify.annotations.Nullable;

/// XADD and XTRIM, which share their trimming options.
final class StreamAdds {
    /// The largest entry that a stream node can hold.
    private static final long MAX_ENTRY_BYTES = 1 << 30;

    private StreamAdds() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xadd", -5, "5.0.0", "Adds an entry to a stream.")
                .arguments("""
                        key [NOMKSTREAM@6.2.0] [condition(KEEPREF|DELREF|ACKED)@8.2.0]
                        [idmp(IDMPAUTO=pid|IDMP=idmp(pid iid))@8.6.0] [trim(strategy(MAXLEN|
                        MINID@6.2.0) [operator('='=equal:token|'~'=approximately:token)] threshold
                        [LIMIT=count:integer@6.2.0])] id-selector('*'=auto-id:token|id) data(field value)...
                        """)
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .runs(StreamAdds::add));
        table.add(define(CommandGroup.STREAM, "xtrim", -4, "5.0.0", "Removes the oldest entries of a stream.")
                .arguments("""
                        key
                        trim(strategy(MAXLEN|MINID@6.2.0) [operator('='=equal:token|'~'=approximately:token)]
                            threshold [LIMIT=count:integer@6.2.0]) [condition(KEEPREF|DELREF|ACKED)@8.2.0]
                        """)
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(StreamAdds::trim));
    }

    private static void add(Invocation in) {
        TrimOptions options = TrimOptions.parse(in, true);
        int fieldsAt = options.idAt() + 1;
        int strings = in.count() - fieldsAt;
        if (options.idAt() == 0 || strings < 2 || strings % 2 == 1) {
            throw ErrorReply.wrongArity("xadd");
        }
        StreamCommands.require(
                options.generatesId() || options.id(StreamId.FIRST).isAfter(StreamId.FIRST),
                "The ID specified in XADD must be greater than 0-0");
        StreamValue present = in.stream(in.lookupWrite(1));
        if (present == null && options.onlyIfExists()) {
            in.reply().nil();
            return;
        }
        IdempotencyOption idempotency = options.idempotency();
        if (idempotency == null) {
            append(in, options, present, nextId(options, present), null);
        } else if (in.client().isUpstream() && options.generatesId()) {
            // Redis replicates a new entry with its ID, and a repeated message as it came.
            IdempotencyCommands.countDuplicate(in);
            in.reply().nil();
        } else {
            appendOnce(in, options, present, idempotency);
        }
    }

    private static void appendOnce(
            Invocation in, TrimOptions options, @Nullable StreamValue present, IdempotencyOption idempotency) {
        byte[] producer = idempotency.producer(in);
        byte[] message = idempotency.message(in, options.idAt() + 1);
        StreamId earlier = IdempotencyCommands.earlierEntry(in, present, producer, message);
        if (earlier != null) {
            IdempotencyCommands.countDuplicate(in);
            EntryReply.id(in.reply(), earlier);
            return;
        }
        StreamId id = nextId(options, present);
        IdempotencyRecord record = new IdempotencyRecord(
                IdempotencyCommands.header(in, present).plusAdded(), new IdempotentId(producer, message, id));
        IdempotencyChanges.reserve(in, record);
        append(in, options, present, id, record);
    }

    /// @param record the entry's idempotent ID, if it has one
    private static void append(
            Invocation in,
            TrimOptions options,
            @Nullable StreamValue present,
            StreamId id,
            @Nullable IdempotencyRecord record) {
        int[] fieldRanges = fieldRanges(in, options.idAt() + 1);
        StreamValue stream = present;
        if (stream == null) {
            stream = StreamValue.create(in.node().keyspace().values());
            in.put(1, stream, StoredKey.NO_EXPIRY);
        }
        stream.add(id, in.request().buffer(), fieldRanges);
        in.touched(1);
        in.event(KeyspaceEvents.STREAM, "xadd", 1);
        in.changed();
        byte[] name = Ids.bytes(id);
        trimAndPropagate(in, options, stream, name);
        if (record != null) {
            IdempotencyChanges.commit(in, stream, record);
        }
        in.reply().bulk(name);
    }

    private static void trimAndPropagate(Invocation in, TrimOptions options, StreamValue stream, byte[] name) {
        StreamTrim trim = options.trim();
        if (trim != null && options.policy() != ReferencePolicy.KEEPREF) {
            in.propagateWithHead(new byte[][] {in.bytes(0), in.bytes(1), name}, options.idAt() + 1);
            trimWithPolicy(in, stream, trim, options.policy());
            return;
        }
        if (trim != null && stream.trim(trim) > 0) {
            in.event(KeyspaceEvents.STREAM, "xtrim", 1);
        }
        if (options.generatesId() || options.needsRewrite()) {
            in.propagateWithHead(
                    options.toDeterministicCommand(options.generatesId() ? name : null, stream), options.idAt() + 1);
        }
    }

    private static StreamId nextId(TrimOptions options, @Nullable StreamValue present) {
        StreamId last = present == null ? StreamId.FIRST : present.reader().lastId();
        StreamCommands.require(
                !last.equals(StreamId.LAST), "The stream has exhausted the last possible ID, unable to add more items");
        StreamId id = options.id(last);
        StreamCommands.require(
                id.isAfter(last), "The ID specified in XADD is equal or smaller than the target stream top item");
        return id;
    }

    /// Locates XADD's fields and values in the request buffer. Returns an offset and a length for each argument
    /// from index `first` on.
    private static int[] fieldRanges(Invocation in, int first) {
        Request request = in.request();
        int[] fieldRanges = new int[2 * (in.count() - first)];
        long bytes = 0;
        for (int i = 0; i < fieldRanges.length; i += 2) {
            fieldRanges[i] = request.offset(first + i / 2);
            fieldRanges[i + 1] = request.length(first + i / 2);
            bytes += fieldRanges[i + 1];
        }
        StreamCommands.require(bytes <= MAX_ENTRY_BYTES, "Elements are too large to be stored");
        return fieldRanges;
    }

    private static void trim(Invocation in) {
        TrimOptions options = TrimOptions.parse(in, false);
        StreamTrim trim = options.trim();
        StreamValue stream = in.stream(in.lookupWrite(1));
        if (stream != null && trim != null && options.policy() != ReferencePolicy.KEEPREF) {
            in.reply().integer(trimWithPolicy(in, stream, trim, options.policy()));
            return;
        }
        long gone = stream == null || trim == null ? 0 : stream.trim(trim);
        if (stream != null && gone > 0) {
            in.event(KeyspaceEvents.STREAM, "xtrim", 1);
            in.touched(1);
            in.changed(gone);
            if (options.needsRewrite()) {
                in.propagateInstead(options.toDeterministicCommand(null, stream));
            }
        }
        in.reply().integer(gone);
    }

    private static long trimWithPolicy(Invocation in, StreamValue stream, StreamTrim trim, ReferencePolicy policy) {
        return new EntryRemoval(in, stream, policy).trim(trim);
    }
}
