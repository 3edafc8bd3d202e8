package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.keyspace.Strings;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Registers all string commands, and implements those that read, replace or append bytes.
public final class StringCommands {

    private StringCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.STRING, "get", 2, "1.0.0", "Reads a key's string value.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(StringCommands::get));
        table.add(define(
                        CommandGroup.STRING,
                        "set",
                        -3,
                        "1.0.0",
                        "Stores a string in a key, replacing a value of any type.")
                .arguments("""
                        key value [condition(NX|XX|IFEQ=ifeq-value@8.4.0|IFNE=ifne-value@8.4.0|
                        IFDEQ=ifdeq-digest@8.4.0|IFDNE=ifdne-digest@8.4.0)@2.6.12] [GET@6.2.0]
                        [expiration(EX=seconds:integer@2.6.12|PX=milliseconds:integer@2.6.12|
                        EXAT=unix-time-seconds:unix-time@6.2.0|PXAT=unix-time-milliseconds:unix-time@6.2.0|
                        KEEPTTL@6.0.0)]
                        """)
                .complexity("O(1)")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .key(KeyUse.READS_AND_UPDATES)
                .keyUseBy(SetCommand::keyUse)
                .largeValue(2)
                .runs(SetCommand::set));
        table.add(define(CommandGroup.STRING, "setnx", 3, "1.0.0", "Stores a string unless the key exists.")
                .arguments("key value")
                .complexity("O(1)")
                .deprecated("2.6.12", "SET with NX")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.CREATES)
                .largeValue(2)
                .runs(SetCommand::setNx));
        table.add(define(CommandGroup.STRING, "setex", 4, "2.0.0", "Stores a string with a TTL in seconds.")
                .arguments("key seconds:integer value")
                .complexity("O(1)")
                .deprecated("2.6.12", "SET with EX")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .key(KeyUse.OVERWRITES)
                .largeValue(3)
                .runs(SetCommand::setEx));
        table.add(define(CommandGroup.STRING, "psetex", 4, "2.6.0", "Stores a string with a TTL in milliseconds.")
                .arguments("key milliseconds:integer value")
                .complexity("O(1)")
                .deprecated("2.6.12", "SET with PX")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .key(KeyUse.OVERWRITES)
                .largeValue(3)
                .runs(SetCommand::pSetEx));
        table.add(define(CommandGroup.STRING, "getset", 3, "1.0.0", "Stores a string and returns the previous one.")
                .arguments("key value")
                .complexity("O(1)")
                .deprecated("6.2.0", "SET !GET")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.READS_AND_UPDATES)
                .largeValue(2)
                .runs(StringCommands::getSet));
        table.add(define(CommandGroup.STRING, "getdel", 2, "6.2.0", "Reads a key's string value, then deletes the key.")
                .arguments("key")
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(StringCommands::getDel));
        table.add(define(
                        CommandGroup.STRING,
                        "getex",
                        -2,
                        "6.2.0",
                        "Reads a key's string value, and optionally changes its TTL.")
                .arguments("""
                        key
                        [expiration(EX=seconds:integer|PX=milliseconds:integer|EXAT=unix-time-seconds:unix-time|
                            PXAT=unix-time-milliseconds:unix-time|PERSIST)]
                        """)
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(SetCommand::getEx));
        table.add(define(CommandGroup.STRING, "strlen", 2, "2.2.0", "Returns the size of a string in bytes.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(StringCommands::strLen));
        table.add(define(CommandGroup.STRING, "append", 3, "2.0.0", "Adds bytes to the end of a value.")
                .arguments("key value")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.ADDS)
                .largeValue(2)
                .runs(StringCommands::append));
        table.add(define(CommandGroup.STRING, "getrange", 4, "2.4.0", "Returns a byte range of a string.")
                .arguments("key start:integer end:integer")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(StringCommands::getRange));
        table.add(define(CommandGroup.STRING, "substr", 4, "1.0.0", "The old name of GETRANGE.")
                .arguments("key start:integer end:integer")
                .complexity("O(N)")
                .deprecated("2.0.0", "GETRANGE")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(StringCommands::getRange));
        table.add(define(CommandGroup.STRING, "setrange", 4, "2.2.0", "Overwrites a part of a value.")
                .arguments("key offset:integer value")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .largeValue(3)
                .runs(StringCommands::setRange));
        table.add(define(CommandGroup.STRING, "mget", -2, "1.0.0", "Reads the string values of several keys.")
                .arguments("key...")
                .complexity("O(N)")
                .hints("request_policy:multi_shard")
                .flags(READONLY, FAST)
                .keys(1, -1, KeyUse.READS)
                .readsArgumentsInPlace()
                .runs(StringCommands::mGet));
        table.add(define(CommandGroup.STRING, "mset", -3, "1.0.1", "Stores strings in several keys at once.")
                .arguments("data(key value)...")
                .complexity("O(N)")
                .hints("request_policy:multi_shard", "response_policy:all_succeeded")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .keys(new KeySpec.Range(1, -1, 2, KeyUse.OVERWRITES))
                .largeValues(index -> index % 2 == 0)
                .runs(StringCommands::mSet));
        table.add(define(
                        CommandGroup.STRING,
                        "msetnx",
                        -3,
                        "1.0.1",
                        "Stores strings in several keys, unless any of them exists.")
                .arguments("data(key value)...")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .readsArgumentsInPlace()
                .keys(new KeySpec.Range(1, -1, 2, KeyUse.CREATES))
                .largeValues(index -> index % 2 == 0)
                .runs(StringCommands::mSetNx));
        MsetexCommand.register(table);
        CompareCommands.register(table);
        NumberCommands.register(table);
        IncrexCommand.register(table);
        LcsCommand.register(table);
    }

    /// Writes a stored string to the reply without an intermediate copy.
    static void replyValue(Invocation in, @Nullable StoredString value) {
        if (value == null) {
            in.reply().nil();
        } else if (value.isNumber()) {
            in.reply().bulk(value.number());
        } else {
            replyPart(in, value, 0, value.length());
        }
    }

    private static void replyPart(Invocation in, StoredString value, int from, int count) {
        SharedBytes shared =
                count < SharedBytes.MIN_BYTES ? null : in.database().strings().share(value, from, count);
        if (shared == null && count >= SharedBytes.MIN_BYTES) {
            replyInPieces(in.reply(), value, from, count);
            return;
        }
        if (shared == null) {
            int at = in.reply().bulkFrame(count);
            value.copyOut(from, in.reply().buffer(), at, count);
            return;
        }
        try {
            in.reply().bulk(shared);
        } finally {
            shared.release();
        }
    }

    private static void replyInPieces(RespWriter reply, StoredString value, int from, int count) {
        int mark = reply.length();
        byte[] piece = new byte[ByteSink.COPY_BYTES];
        for (int left = count; left > 0; left -= piece.length) {
            int size = Math.min(left, piece.length);
            value.copyOut(from + (count - left), piece, 0, size);
            reply.raw(piece, 0, size);
        }
        reply.bulkAt(mark);
    }

    private static void get(Invocation in) {
        replyValue(in, Invocation.string(in.lookupRead(1)));
    }

    private static void getSet(Invocation in) {
        replyValue(in, Invocation.string(in.lookupRead(1)));
        in.set(1, 2, StoredKey.NO_EXPIRY);
        in.changed();
        in.event(KeyspaceEvents.STRING, "set", 1);
        SetCommand.propagateAsSet(in, 2);
    }

    private static void getDel(Invocation in) {
        StoredKey key = in.lookupRead(1);
        replyValue(in, Invocation.string(key));
        if (key != null) {
            in.delete(1, key);
            in.propagateInstead(Ascii.bytes("DEL"), in.bytes(1));
        }
    }

    private static void strLen(Invocation in) {
        StoredString value = Invocation.string(in.lookupRead(1));
        in.reply().integer(value == null ? 0 : value.length());
    }

    private static void append(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        StoredString value = Invocation.string(key);
        int added = in.request().length(2);
        long length = (value == null ? 0L : value.length()) + added;
        requireAllowedLength(in, 0, length);
        if (key == null || value == null) {
            in.set(1, 2, StoredKey.NO_EXPIRY);
        } else {
            requireMemoryIfEmpty(in, value, length);
            write(in, key, value.length(), 2);
            in.touched(1);
        }
        in.changed();
        in.event(KeyspaceEvents.STRING, "append", 1);
        in.reply().integer(length);
    }

    /// Reserves memory before APPEND or SETRANGE grows an empty or missing string, or throws -OOM.
    ///
    /// The storage layer makes this check only for non-empty strings. An empty string may belong to a key that the
    /// command has just created, and by then it is too late to fail.
    private static void requireMemoryIfEmpty(Invocation in, @Nullable StoredString value, long length) {
        if ((value == null || value.length() == 0) && !in.node().keyspace().prepare(length, 1)) {
            throw ErrorReply.memoryRefused();
        }
    }

    private static void write(Invocation in, StoredKey key, int at, int index) {
        SharedBytes large = in.request().offHeap(index);
        if (large != null) {
            in.database().strings().write(key, at, large);
            return;
        }
        int count = in.request().length(index);
        in.database()
                .strings()
                .write(key, at, in.request().buffer(), in.request().offset(index), count);
    }

    /// Rejects a string of `length + more` bytes if that exceeds `proto-max-bulk-len`. The comparison cannot
    /// overflow.
    ///
    /// Replicated commands are exempt from that setting, because a replica must accept any string that its master
    /// stored.
    private static void requireAllowedLength(Invocation in, long length, long more) {
        long max = in.client().isUpstream()
                ? Strings.MAX_BYTES
                : in.node().settings().getLong(Directives.PROTO_MAX_BULK_BYTES);
        if (length > max || more > max - length) {
            throw new ErrorReply("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }

    private static void getRange(Invocation in) {
        long start = in.longArgument(2);
        long end = in.longArgument(3);
        StoredString value = Invocation.string(in.lookupRead(1));
        long length = value == null ? 0 : value.length();
        if (value == null || (start < 0 && end < 0 && start > end)) {
            in.reply().bulk(new byte[0]);
            return;
        }
        long from = Math.max(0, start < 0 ? length + start : start);
        long to = Math.min(length - 1, Math.max(0, end < 0 ? length + end : end));
        if (from > to || length == 0) {
            in.reply().bulk(new byte[0]);
            return;
        }
        replyPart(in, value, (int) from, (int) (to - from + 1));
    }

    private static void setRange(Invocation in) {
        long offset = in.longArgument(2);
        if (offset < 0) {
            throw new ErrorReply("ERR offset is out of range");
        }
        StoredKey key = in.lookupWrite(1);
        StoredString value = Invocation.string(key);
        int count = in.request().length(3);
        if (count == 0) {
            in.reply().integer(value == null ? 0 : value.length());
            return;
        }
        requireAllowedLength(in, offset, count);
        requireMemoryIfEmpty(in, value, offset + count);
        if (key == null) {
            in.set(1, new byte[0], 0, 0, StoredKey.NO_EXPIRY);
            key = Objects.requireNonNull(in.lookupWrite(1));
        }
        write(in, key, (int) offset, 3);
        in.touched(1);
        in.changed();
        in.event(KeyspaceEvents.STRING, "setrange", 1);
        in.reply().integer(key.string().length());
    }

    private static void mGet(Invocation in) {
        in.reply().array(in.count() - 1);
        for (int i = 1; i < in.count(); i++) {
            StoredKey key = in.lookupRead(i);
            replyValue(in, key == null || key.isCollection() ? null : key.string());
        }
    }

    private static void mSet(Invocation in) {
        requirePairs(in);
        setAll(in);
        in.reply().ok();
    }

    private static void mSetNx(Invocation in) {
        requirePairs(in);
        for (int i = 1; i < in.count(); i += 2) {
            if (in.lookupWrite(i) != null) {
                in.reply().integer(0);
                return;
            }
        }
        setAll(in);
        in.reply().integer(1);
    }

    private static void requirePairs(Invocation in) {
        if (in.count() % 2 == 0) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
    }

    private static void setAll(Invocation in) {
        for (int i = 1; i < in.count(); i += 2) {
            in.lookupWrite(i);
            in.set(i, i + 1, StoredKey.NO_EXPIRY);
            in.changed();
            in.event(KeyspaceEvents.STRING, "set", i);
        }
    }
}
