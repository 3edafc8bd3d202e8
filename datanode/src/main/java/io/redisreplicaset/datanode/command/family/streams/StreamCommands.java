package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamValue;

/// Implements XLEN, XRANGE, XREVRANGE, XDEL and XSETID, and adds all stream commands to the command table.
public final class StreamCommands {
    private StreamCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xlen", 2, "5.0.0", "Counts the entries of a stream.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(in -> {
                    StreamValue stream = in.stream(in.lookupRead(1));
                    in.reply().integer(stream == null ? 0 : stream.size());
                }));
        table.add(define(CommandGroup.STREAM, "xrange", -4, "5.0.0", "Returns the entries between two ids.")
                .arguments("key start end [COUNT=count:integer]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> range(in, false)));
        table.add(define(
                        CommandGroup.STREAM,
                        "xrevrange",
                        -4,
                        "5.0.0",
                        "Returns the entries between two ids, newest first.")
                .arguments("key end start [COUNT=count:integer]")
                .complexity("O(N)")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> range(in, true)));
        table.add(define(CommandGroup.STREAM, "xdel", -3, "5.0.0", "Deletes entries.")
                .arguments("key id...")
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(StreamCommands::delete));
        table.add(define(CommandGroup.STREAM, "xsetid", -3, "5.0.0", "Changes the last id of a stream.")
                .arguments("""
                        key last-id [ENTRIESADDED=entries-added:integer@7.0.0]
                        [MAXDELETEDID=max-deleted-id@7.0.0]
                        """)
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.UPDATES)
                .runs(StreamCommands::setId));
        StreamAdds.register(table);
        StreamDeletes.register(table);
        StreamReads.register(table);
        GroupCommands.register(table);
        GroupClaims.register(table);
        NackCommand.register(table);
        IdempotencyCommands.register(table);
        StreamInfo.register(table);
    }

    private static void range(Invocation in, boolean isBackwards) {
        StreamId from = Ids.from(in, isBackwards ? 3 : 2);
        StreamId to = Ids.to(in, isBackwards ? 2 : 3);
        long max = -1;
        for (int i = 4; i < in.count(); i += 2) {
            if (!in.is(i, "count") || i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            max = Math.max(0, in.longArgument(i + 1));
        }
        StreamValue stream = in.stream(in.lookupRead(1));
        if (stream == null) {
            in.reply().array(0);
        } else if (max == 0) {
            in.reply().nilArray();
        } else {
            EntryReply.entries(in.reply(), stream.entries(from, to, isBackwards), Math.max(0, max));
        }
    }

    private static void delete(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        if (stream == null) {
            in.reply().integer(0);
            return;
        }
        StreamId[] ids = ids(in, 2);
        int deleted = 0;
        for (StreamId id : ids) {
            deleted += stream.remove(id) ? 1 : 0;
        }
        if (deleted > 0) {
            in.touched(1);
            in.event(KeyspaceEvents.STREAM, "xdel", 1);
            in.changed(deleted);
        }
        in.reply().integer(deleted);
    }

    /// Parses all arguments from index `first` as stream IDs.
    static StreamId[] ids(Invocation in, int first) {
        StreamId[] ids = new StreamId[in.count() - first];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = Ids.parseStrict(in, first + i);
        }
        return ids;
    }

    private static void setId(Invocation in) {
        StreamId id = Ids.parseStrict(in, 2);
        StreamId deleted = StreamId.FIRST;
        long added = GroupReader.UNKNOWN;
        for (int i = 3; i < in.count(); i += 2) {
            if (i + 1 < in.count() && in.is(i, "entriesadded")) {
                added = in.longArgument(i + 1);
                require(added >= 0, "entries_added must be positive");
            } else if (i + 1 < in.count() && in.is(i, "maxdeletedid")) {
                deleted = Ids.parseStrict(in, i + 1);
                require(
                        !id.isBefore(deleted),
                        "The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
            } else {
                throw ErrorReply.syntax();
            }
        }
        StreamValue stream = in.stream(in.lookupWrite(1));
        if (stream == null) {
            throw ErrorReply.noSuchKey();
        }
        StreamReader before = stream.reader();
        if (before.length() > 0) {
            require(
                    !id.isBefore(stream.highestId()),
                    "The ID specified in XSETID is smaller than the target stream top item");
            require(
                    added == GroupReader.UNKNOWN || added >= before.length(),
                    "The entries_added specified in XSETID is smaller than the target stream length");
        }
        stream.setMetadata(
                id,
                deleted.equals(StreamId.FIRST) ? before.highestDeletedId() : deleted,
                added == GroupReader.UNKNOWN ? before.added() : added);
        in.changed();
        in.event(KeyspaceEvents.STREAM, "xsetid", 1);
        in.reply().ok();
    }

    static void require(boolean isRight, String errorText) {
        if (!isRight) {
            throw new ErrorReply("ERR " + errorText);
        }
    }
}
