package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import org.jspecify.annotations.Nullable;

/// Consumer group commands: XGROUP, XACK and XPENDING.
final class GroupCommands {
    private GroupCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xgroup", -2, "5.0.0", "Manages consumer groups.")
                .sub(
                        named("create", -5, "5.0.0", "Adds a consumer group to a stream.")
                                .arguments("""
                        key group id-selector(id|'$'=new-id:token) [MKSTREAM]
                        [ENTRIESREAD=entriesread/entries-read:integer]
                        """)
                                .help("<key> <groupname> <id|$> [option]", """
                                Create a group that reads after an id. MKSTREAM creates a missing stream;
                                ENTRIESREAD sets how many entries the group has read.
                                """)
                                .complexity("O(1)")
                                .flags(WRITE, DENYOOM)
                                .key(2, KeyUse.ADDS),
                        GroupCommands::create)
                .sub(
                        named("createconsumer", 5, "6.2.0", "Adds a consumer to a group.")
                                .arguments("key group consumer")
                                .help("<key> <groupname> <consumer>")
                                .complexity("O(1)")
                                .flags(WRITE, DENYOOM)
                                .key(2, KeyUse.ADDS),
                        GroupCommands::createConsumer)
                .sub(
                        named("delconsumer", 5, "5.0.0", "Removes a consumer and its pending entries.")
                                .arguments("key group consumer")
                                .help("<key> <groupname> <consumer>")
                                .complexity("O(1)")
                                .flags(WRITE, FREES_MEMORY)
                                .key(2, KeyUse.REMOVES),
                        GroupCommands::deleteConsumer)
                .sub(
                        named("destroy", 4, "5.0.0", "Removes a consumer group.")
                                .arguments("key group")
                                .help("<key> <groupname>")
                                .complexity("O(N)")
                                .flags(WRITE, FREES_MEMORY)
                                .key(2, KeyUse.REMOVES),
                        GroupCommands::destroy)
                .sub(
                        named("setid", -5, "5.0.0", "Changes the last delivered id of a group.")
                                .arguments("""
                        key group id-selector(id|'$'=new-id:token)
                        [ENTRIESREAD=entriesread/entries-read:integer]
                        """)
                                .help("<key> <groupname> <id|$> [ENTRIESREAD entries_read]")
                                .complexity("O(1)")
                                .flags(WRITE)
                                .key(2, KeyUse.UPDATES),
                        GroupCommands::setId)
                .sub(HelpText.since("5.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
        table.add(define(
                        CommandGroup.STREAM,
                        "xack",
                        -4,
                        "5.0.0",
                        "Acknowledges entries, so that they are no longer pending.")
                .arguments("key group id...")
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.UPDATES)
                .runs(GroupCommands::acknowledge));
        table.add(define(
                        CommandGroup.STREAM,
                        "xpending",
                        -3,
                        "5.0.0",
                        "Reports the entries that were delivered but not acknowledged.")
                .arguments("key group [filters([IDLE=min-idle-time:integer@6.2.0] start end count:integer [consumer])]")
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(GroupCommands::pending));
    }

    // ---- Managing groups and consumers: XGROUP

    /// The ENTRIESREAD and MKSTREAM options.
    private record Options(boolean makesStream, long read) {
        static Options parse(Invocation in, boolean mayMakeStream) {
            boolean makesStream = false;
            long read = GroupReader.UNKNOWN;
            for (int i = 5; i < in.count(); i++) {
                if (mayMakeStream && in.is(i, "mkstream")) {
                    makesStream = true;
                } else if (in.is(i, "entriesread") && i + 1 < in.count()) {
                    read = in.longArgument(++i);
                    StreamCommands.require(read >= GroupReader.UNKNOWN, "value for ENTRIESREAD must be positive or -1");
                } else {
                    throw ErrorReply.subcommandSyntax(in.text(1), "XGROUP");
                }
            }
            return new Options(makesStream, read);
        }
    }

    private static StreamValue present(@Nullable StreamValue stream) {
        if (stream == null) {
            throw new ErrorReply(
                    "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want"
                            + " to use the MKSTREAM option to create an empty stream automatically.");
        }
        return stream;
    }

    static ConsumerGroup group(Invocation in, StreamValue stream) {
        ConsumerGroup group = stream.group(in.bytes(3));
        if (group == null) {
            throw new ErrorReply(
                    "NOGROUP No such consumer group '" + in.text(3) + "' for key name '" + in.text(2) + "'");
        }
        return group;
    }

    private static void create(Invocation in) {
        Options options = Options.parse(in, true);
        StreamValue stream = in.stream(in.lookupWrite(2));
        if (!options.makesStream) {
            present(stream);
        }
        if (in.count() > 8) {
            throw ErrorReply.subcommandSyntax(in.text(1), "XGROUP");
        }
        StreamId last;
        if (in.is(4, "$")) {
            last = stream == null ? StreamId.FIRST : stream.reader().lastId();
        } else {
            last = Ids.parseStrict(in, 4);
        }
        if (stream == null) {
            stream = StreamValue.create(in.node().keyspace().values());
            in.put(2, stream, StoredKey.NO_EXPIRY);
        }
        if (stream.group(in.bytes(3)) != null) {
            throw new ErrorReply("BUSYGROUP Consumer Group name already exists");
        }
        stream.addGroup(in.bytes(3)).delivered(last, options.read);
        recordChange(in, "xgroup-create");
        in.reply().ok();
    }

    private static void recordChange(Invocation in, String event) {
        in.changed();
        in.event(KeyspaceEvents.STREAM, event, 2);
    }

    private static void setId(Invocation in) {
        Options options = Options.parse(in, false);
        StreamValue stream = present(in.stream(in.lookupWrite(2)));
        ConsumerGroup group = group(in, stream);
        if (in.count() > 7) {
            throw ErrorReply.subcommandSyntax(in.text(1), "XGROUP");
        }
        group.delivered(in.is(4, "$") ? stream.reader().lastId() : Ids.any(in, 4, 0), options.read);
        recordChange(in, "xgroup-setid");
        in.reply().ok();
    }

    private static void destroy(Invocation in) {
        StreamValue stream = present(in.stream(in.lookupWrite(2)));
        ConsumerGroup group = stream.group(in.bytes(3));
        if (group != null) {
            in.database().freeValue(stream.detach(group));
            recordChange(in, "xgroup-destroy");
            in.wake(2); // wake the clients that are blocked in XREADGROUP on the destroyed group
        }
        in.reply().integer(group == null ? 0 : 1);
    }

    private static void createConsumer(Invocation in) {
        ConsumerGroup group = group(in, present(in.stream(in.lookupWrite(2))));
        boolean isNew = group.consumer(in.bytes(4)) == null;
        if (isNew) {
            group.addConsumer(in.bytes(4), in.nowMillis());
            recordChange(in, "xgroup-createconsumer");
        }
        in.reply().integer(isNew ? 1 : 0);
    }

    private static void deleteConsumer(Invocation in) {
        ConsumerGroup group = group(in, present(in.stream(in.lookupWrite(2))));
        ConsumerReader consumer = group.consumer(in.bytes(4));
        long pending = 0;
        if (consumer != null) {
            pending = consumer.pendingCount();
            group.remove(consumer);
            recordChange(in, "xgroup-delconsumer");
        }
        in.reply().integer(pending);
    }

    // ---- Acknowledging and listing pending entries: XACK and XPENDING

    private static void acknowledge(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        ConsumerGroup group = stream == null ? null : stream.group(in.bytes(2));
        if (group == null) {
            in.reply().integer(0);
            return;
        }
        int acknowledged = 0;
        for (StreamId id : StreamCommands.ids(in, 3)) {
            PendingEntry entry = group.pending(id);
            if (entry != null) {
                group.acknowledge(entry);
                acknowledged++;
            }
        }
        in.changed(acknowledged);
        in.reply().integer(acknowledged);
    }

    /// Looks up the consumer group named by argument 2, or throws NOGROUP.
    static ConsumerGroup groupOf(Invocation in, @Nullable StreamValue stream) {
        ConsumerGroup group = stream == null ? null : stream.group(in.bytes(2));
        if (group == null) {
            throw new ErrorReply("NOGROUP No such key '" + in.text(1) + "' or consumer group '" + in.text(2) + "'");
        }
        return group;
    }

    private static void pending(Invocation in) {
        if (in.count() == 3) {
            summary(in, groupOf(in, in.stream(in.lookupRead(1))));
            return;
        }
        if (in.count() < 6 || in.count() > 9) {
            throw ErrorReply.syntax();
        }
        boolean hasIdle = in.is(3, "idle");
        long minIdle = hasIdle ? in.longArgument(4) : 0;
        if (hasIdle && in.count() < 8) {
            throw ErrorReply.syntax();
        }
        int fromAt = hasIdle ? 5 : 3;
        long max = in.longArgument(fromAt + 2);
        StreamId from = Ids.from(in, fromAt);
        StreamId to = Ids.to(in, fromAt + 1);
        ConsumerGroup group = groupOf(in, in.stream(in.lookupRead(1)));
        ConsumerReader consumer = null;
        if (fromAt + 3 < in.count()) {
            consumer = group.consumer(in.bytes(fromAt + 3));
            if (consumer == null) {
                in.reply().array(0);
                return;
            }
        }
        int mark = in.reply().length();
        int count = 0;
        PendingEntry entry = from(group, consumer, from);
        while (count < max && entry != null && !entry.id().isAfter(to)) {
            if (entry.isIdleFor(minIdle, in.nowMillis())) {
                in.reply().array(4);
                EntryReply.id(in.reply(), entry.id());
                in.reply().bulk(entry.shownConsumer());
                in.reply().integer(entry.isReleased() ? -1 : IdleEntries.idleMillis(entry, in.nowMillis()));
                in.reply().integer(entry.deliveries());
                count++;
            }
            entry = entry.id().equals(StreamId.LAST)
                    ? null
                    : from(group, consumer, entry.id().next());
        }
        in.reply().insertArrayHeader(mark, count);
    }

    private static @Nullable PendingEntry from(ConsumerGroup group, @Nullable ConsumerReader consumer, StreamId id) {
        return consumer == null ? group.pendingFrom(id) : group.pendingFrom(id, consumer);
    }

    private static void summary(Invocation in, ConsumerGroup group) {
        in.reply().array(4);
        in.reply().integer(group.pendingCount());
        PendingEntry first = group.pendingFrom(StreamId.FIRST);
        PendingEntry last = group.lastPending();
        if (first == null || last == null) {
            in.reply().nil();
            in.reply().nil();
            in.reply().nilArray();
            return;
        }
        EntryReply.id(in.reply(), first.id());
        EntryReply.id(in.reply(), last.id());
        int mark = in.reply().length();
        int[] count = new int[1];
        group.consumers().forEachRemaining(consumer -> {
            if (consumer.pendingCount() > 0 && !consumer.holdsReleased()) {
                in.reply().array(2);
                in.reply().bulk(consumer.name());
                in.reply().bulk(consumer.pendingCount());
                count[0]++;
            }
        });
        in.reply().insertArrayHeader(mark, count[0]);
    }
}
