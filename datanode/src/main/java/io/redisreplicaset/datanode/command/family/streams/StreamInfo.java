package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.IdempotencyHeader;
import io.redisreplicaset.datanode.value.IdempotencyReader;
import io.redisreplicaset.datanode.value.IdempotentId;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Consumer;

/// XINFO: describes a stream, its consumer groups and their consumers.
///
/// The fields for IDMP and XNACK appear only where those are in use, because some clients of Redis 7.4 reject
/// unknown fields.
final class StreamInfo {
    private static final long DEFAULT_COUNT = 10;

    private StreamInfo() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xinfo", -2, "5.0.0", "Describes streams, consumer groups and consumers.")
                .sub(
                        named("consumers", 4, "5.0.0", "Describes the consumers of a group.")
                                .arguments("key group")
                                .help("<key> <groupname>")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(READONLY)
                                .key(2, KeyUse.READS),
                        StreamInfo::consumers)
                .sub(
                        named("groups", 3, "5.0.0", "Describes the consumer groups of a stream.")
                                .arguments("key")
                                .help("<key>")
                                .complexity("O(1)")
                                .flags(READONLY)
                                .key(2, KeyUse.READS),
                        StreamInfo::groups)
                .sub(
                        named(
                                        "stream",
                                        -3,
                                        "5.0.0",
                                        "Describes a stream; FULL includes its entries, groups and consumers.")
                                .arguments("key [full-block(FULL [COUNT=count:integer])]")
                                .help("<key> [FULL [COUNT <count>]")
                                .complexity("O(1)")
                                .flags(READONLY)
                                .key(2, KeyUse.READS),
                        StreamInfo::stream)
                .sub(HelpText.since("5.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static StreamValue value(Invocation in) {
        StreamValue stream = in.stream(in.lookupRead(2));
        if (stream == null) {
            throw ErrorReply.noSuchKey();
        }
        return stream;
    }

    private static void id(RespWriter reply, String name, StreamId id) {
        reply.bulk(name);
        EntryReply.id(reply, id);
    }

    private static void number(RespWriter reply, String name, long number) {
        reply.bulk(name);
        reply.integer(number);
    }

    private static void stream(Invocation in) {
        StreamValue stream = value(in);
        boolean isFull = in.count() > 3;
        boolean hasCount = in.count() == 6;
        if (isFull && ((in.count() != 4 && !hasCount) || !in.is(3, "full") || (hasCount && !in.is(4, "count")))) {
            throw ErrorReply.subcommandSyntax(in.text(1), "XINFO");
        }
        long max = hasCount ? in.longArgument(5) : DEFAULT_COUNT;
        RespWriter reply = in.reply();
        StreamReader reader = stream.reader();
        IdempotencyReader idempotency = reader.idempotency();
        reply.map((isFull ? 9 : 10) + (idempotency == null ? 0 : 6));
        number(reply, "length", reader.length());
        number(reply, "radix-tree-keys", reader.nodeCount());
        number(reply, "radix-tree-nodes", RadixTreeShape.nodes(reader.nodes(), reader.nodeCount()));
        id(reply, "last-generated-id", reader.lastId());
        id(reply, "max-deleted-entry-id", reader.highestDeletedId());
        number(reply, "entries-added", reader.added());
        id(reply, "recorded-first-entry-id", reader.firstId());
        if (idempotency != null) {
            idempotency(in, idempotency);
        }
        if (isFull) {
            full(reply, stream, max < 0 ? DEFAULT_COUNT : max);
            return;
        }
        number(reply, "groups", reader.groupCount());
        edge(reply, "first-entry", stream.entries(StreamId.FIRST, StreamId.LAST, false));
        edge(reply, "last-entry", stream.entries(StreamId.FIRST, StreamId.LAST, true));
    }

    private static void idempotency(Invocation in, IdempotencyReader table) {
        IdempotencyHeader header = table.header();
        long producers = 0;
        long tracked = 0;
        byte[] producer = null;
        for (Iterator<IdempotentId> ids = table.ids(); ids.hasNext(); ) {
            in.spend(1);
            IdempotentId id = ids.next();
            if (!header.hasExpired(id, in.nowMillis())) {
                tracked++;
                producers += Arrays.equals(producer, id.producer()) ? 0 : 1;
                producer = id.producer();
            }
        }
        number(in.reply(), "idmp-duration", header.durationSeconds());
        number(in.reply(), "idmp-maxsize", header.maxSize());
        number(in.reply(), "pids-tracked", producers);
        number(in.reply(), "iids-tracked", tracked);
        number(in.reply(), "iids-added", header.added());
        number(in.reply(), "iids-duplicates", header.duplicates());
    }

    private static void edge(RespWriter reply, String name, StreamEntries entries) {
        reply.bulk(name);
        if (entries.next()) {
            EntryReply.entry(reply, entries);
        } else {
            reply.nil();
        }
    }

    /// Writes the entries and consumer groups for XINFO STREAM FULL.
    ///
    /// @param max the COUNT option, which limits the entry list and each list of pending entries; 0 for no limit
    private static void full(RespWriter reply, StreamValue value, long max) {
        StreamReader stream = value.reader();
        reply.bulk("entries");
        EntryReply.entries(reply, stream.entries(), max);
        reply.bulk("groups");
        reply.array((int) stream.groupCount());
        value.allGroups().forEach(group -> {
            ConsumerReader holder = group.releasedHolder();
            long released = holder == null ? 0 : holder.pendingCount();
            reply.map(released == 0 ? 7 : 8);
            reply.bulk("name");
            reply.bulk(group.name());
            progress(reply, stream, group);
            number(reply, "pel-count", group.pendingCount());
            if (released > 0) {
                number(reply, "nacked-count", released);
            }
            pending(reply, group.pending(), group.pendingCount(), max, true);
            reply.bulk("consumers");
            consumerArray(reply, group, consumer -> consumer(reply, consumer, max));
        });
    }

    private static long shownConsumers(ConsumerGroup group) {
        return group.consumerCount() - (group.releasedHolder() == null ? 0 : 1);
    }

    private static void consumerArray(RespWriter reply, ConsumerGroup group, Consumer<ConsumerReader> element) {
        reply.array((int) shownConsumers(group));
        group.consumers().forEachRemaining(consumer -> {
            if (!consumer.holdsReleased()) {
                element.accept(consumer);
            }
        });
    }

    private static void consumer(RespWriter reply, ConsumerReader consumer, long max) {
        reply.map(5);
        reply.bulk("name");
        reply.bulk(consumer.name());
        number(reply, "seen-time", consumer.seenMillis());
        number(reply, "active-time", consumer.activeMillis());
        number(reply, "pel-count", consumer.pendingCount());
        pending(reply, consumer.pending(), consumer.pendingCount(), max, false);
    }

    private static void pending(
            RespWriter reply, Iterator<PendingEntry> entries, long count, long max, boolean namesConsumer) {
        int shown = (int) (max == 0 ? count : Math.min(count, max));
        reply.bulk("pending");
        reply.array(shown);
        for (int i = 0; i < shown; i++) {
            PendingEntry entry = entries.next();
            reply.array(namesConsumer ? 4 : 3);
            EntryReply.id(reply, entry.id());
            if (namesConsumer) {
                reply.bulk(entry.shownConsumer());
            }
            reply.integer(entry.shownDeliveredMillis());
            reply.integer(entry.deliveries());
        }
    }

    /// Writes a group's `last-delivered-id`, `entries-read` and `lag`; the last two are null if unknown.
    private static void progress(RespWriter reply, StreamReader stream, GroupReader group) {
        id(reply, "last-delivered-id", group.lastId());
        reply.bulk("entries-read");
        if (group.read() == GroupReader.UNKNOWN) {
            reply.nil();
        } else {
            reply.integer(group.read());
        }
        reply.bulk("lag");
        stream.lag(group).ifPresentOrElse(reply::integer, reply::nil);
    }

    private static void groups(Invocation in) {
        StreamValue value = value(in);
        StreamReader stream = value.reader();
        RespWriter reply = in.reply();
        reply.array((int) stream.groupCount());
        value.allGroups().forEach(group -> {
            reply.map(6);
            reply.bulk("name");
            reply.bulk(group.name());
            number(reply, "consumers", shownConsumers(group));
            number(reply, "pending", group.pendingCount());
            progress(reply, stream, group);
        });
    }

    private static void consumers(Invocation in) {
        ConsumerGroup group = GroupCommands.group(in, value(in));
        RespWriter reply = in.reply();
        consumerArray(reply, group, consumer -> {
            reply.map(4);
            reply.bulk("name");
            reply.bulk(consumer.name());
            number(reply, "pending", consumer.pendingCount());
            number(reply, "idle", Math.max(0, in.nowMillis() - consumer.seenMillis()));
            long active = consumer.activeMillis();
            number(
                    reply,
                    "inactive",
                    active == ConsumerReader.NEVER_ACTIVE ? -1 : Math.max(0, in.nowMillis() - active));
        });
    }
}
