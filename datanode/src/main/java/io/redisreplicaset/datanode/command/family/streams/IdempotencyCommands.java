package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.IdempotencyChanges;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.value.IdempotencyHeader;
import io.redisreplicaset.datanode.value.IdempotencyTable;
import io.redisreplicaset.datanode.value.IdempotentId;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// XCFGSET and XIDMPRECORD, which edit the state with which `XADD … IDMP` detects repeated messages.
final class IdempotencyCommands {
    private static final long NOT_GIVEN = 0;

    private IdempotencyCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xcfgset", -2, "8.6.0", "Limits the idempotent IDs that a stream keeps.")
                .arguments("key [IDMP-DURATION=idmp-duration:integer] [IDMP-MAXSIZE=idmp-maxsize:integer]")
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(IdempotencyCommands::configure));
        table.add(define(CommandGroup.STREAM, "xidmprecord", 5, "8.6.2", "Gives an existing entry an idempotent ID.")
                .arguments("key pid iid stream-id")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.UPDATES)
                .runs(IdempotencyCommands::recordId));
    }

    /// The stream's limits and counters. Until its first use of the feature, the server's settings apply.
    static IdempotencyHeader header(Invocation in, @Nullable StreamValue stream) {
        IdempotencyTable table = stream == null ? null : stream.idempotency();
        if (table != null) {
            return table.header();
        }
        Settings settings = in.node().settings();
        return new IdempotencyHeader(
                settings.getLong(Directives.STREAM_IDMP_DURATION),
                settings.getLong(Directives.STREAM_IDMP_MAX_SIZE),
                0,
                0);
    }

    /// The entry that a message became earlier, or null. It is always null for a replicated command: the master
    /// has already decided, with its own clock and settings.
    static @Nullable StreamId earlierEntry(
            Invocation in, @Nullable StreamValue stream, byte[] producer, byte[] message) {
        IdempotencyTable table = stream == null || in.client().isUpstream() ? null : stream.idempotency();
        return table == null ? null : table.entryOf(producer, message, in.nowMillis());
    }

    /// Counts a repeated message. This is replicated like any write, so the reply waits until the first is
    /// committed.
    static void countDuplicate(Invocation in) {
        StreamValue stream = existing(in);
        change(in, stream, new IdempotencyRecord(header(in, stream).plusDuplicate(), null));
    }

    private static void change(Invocation in, StreamValue stream, IdempotencyRecord record) {
        IdempotencyChanges.reserve(in, record);
        IdempotencyChanges.commit(in, stream, record);
    }

    private static StreamValue existing(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        if (stream == null) {
            throw ErrorReply.noSuchKey();
        }
        return stream;
    }

    private static void configure(Invocation in) {
        StreamValue stream = existing(in);
        StreamCommands.require(in.count() > 2, "At least one parameter must be specified");
        long duration = NOT_GIVEN;
        long maxSize = NOT_GIVEN;
        for (int i = 2; i < in.count(); i += 2) {
            if (i + 1 < in.count() && in.is(i, "idmp-duration")) {
                duration = limit(in, i, duration, Directives.MAX_IDMP_SECONDS, "seconds");
            } else if (i + 1 < in.count() && in.is(i, "idmp-maxsize")) {
                maxSize = limit(in, i, maxSize, Directives.MAX_IDMP_SIZE, "entries");
            } else {
                throw ErrorReply.syntax();
            }
        }
        IdempotencyHeader before = header(in, stream);
        IdempotencyHeader after = new IdempotencyHeader(
                duration == NOT_GIVEN ? before.durationSeconds() : duration,
                maxSize == NOT_GIVEN ? before.maxSize() : maxSize,
                before.added(),
                before.duplicates());
        if (stream.idempotency() == null || !after.equals(before)) {
            change(in, stream, new IdempotencyRecord(after, null));
        }
        in.reply().ok();
    }

    private static long limit(Invocation in, int at, long earlier, long max, String unit) {
        String option = in.text(at).toUpperCase(Locale.ROOT);
        StreamCommands.require(earlier == NOT_GIVEN, option + " specified multiple times");
        long value = in.longArgument(at + 1);
        StreamCommands.require(value >= 1 && value <= max, option + " must be between 1 and " + max + " " + unit);
        return value;
    }

    private static void recordId(Invocation in) {
        StreamId entry = Ids.parseStrict(in, 4);
        IdempotencyOption.requireName(in, 2, "producer ID must be non-empty");
        IdempotencyOption.requireName(in, 3, "idempotent ID must be non-empty");
        StreamValue stream = existing(in);
        StreamCommands.require(stream.has(entry), "No such message in stream");
        IdempotentId id = new IdempotentId(in.bytes(2), in.bytes(3), entry);
        StreamId earlier = earlierEntry(in, stream, id.producer(), id.message());
        if (earlier == null) {
            change(in, stream, new IdempotencyRecord(header(in, stream).plusAdded(), id));
        } else if (!earlier.equals(entry)) {
            throw new ErrorReply("ERR IID already exists for this producer with a different stream ID");
        }
        in.reply().ok();
    }
}
