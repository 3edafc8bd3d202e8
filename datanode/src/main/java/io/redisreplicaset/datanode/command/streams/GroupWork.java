package io.redisreplicaset.datanode.command.streams;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeyspaceEvents;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamValue;
import org.jspecify.annotations.Nullable;

/// What one command does to a consumer group. Replicas are not told the command, whose effect depends on the time and
/// on who was there before, but what came of it.
final class GroupWork {
    /// More entries than this are not given to a consumer in one go: each is a command for the replicas, and all of
    /// them wait on the heap until this one is done. The consumer gets the rest with its next request.
    static final int MOST_ENTRIES = 10_000;

    /// What [#tell] says beside the names of key, group and consumer.
    private static final int TOLD_BYTES = 256;

    private static final byte[] XCLAIM = Ascii.bytes("XCLAIM");
    private static final byte[] XGROUP = Ascii.bytes("XGROUP");
    private static final byte[] ZERO = Ascii.bytes("0");
    private static final byte[] TIME = Ascii.bytes("TIME");
    private static final byte[] RETRY_COUNT = Ascii.bytes("RETRYCOUNT");
    private static final byte[] FORCE = Ascii.bytes("FORCE");
    private static final byte[] JUST_ID = Ascii.bytes("JUSTID");
    private static final byte[] LAST_ID = Ascii.bytes("LASTID");
    private static final byte[] SET_ID = Ascii.bytes("SETID");
    private static final byte[] ENTRIES_READ = Ascii.bytes("ENTRIESREAD");
    private static final byte[] CREATE_CONSUMER = Ascii.bytes("CREATECONSUMER");

    private final Invocation in;
    private final int keyIndex;
    private final byte[] key;
    private final byte[] groupName;
    final StreamValue stream;
    final ConsumerGroup group;
    private @Nullable ConsumerReader claimant;

    GroupWork(Invocation in, int keyIndex, StreamValue stream, ConsumerGroup group) {
        this.in = in;
        this.keyIndex = keyIndex;
        this.key = in.bytes(keyIndex);
        this.groupName = group.name();
        this.stream = stream;
        this.group = group;
    }

    /// The consumer that sent the command. It is seen, or made.
    ///
    /// @param isTold replicas hear of a new one by itself, since nothing else tells them
    ConsumerReader consumer(byte[] name, boolean isTold) {
        ConsumerReader present = group.consumer(name);
        if (present != null) {
            group.seen(present, in.nowMillis());
            return present;
        }
        ConsumerReader added = group.addConsumer(name, in.nowMillis());
        in.changed();
        in.event(KeyspaceEvents.STREAM, "xgroup-createconsumer", keyIndex);
        if (isTold) {
            in.propagateInstead(XGROUP, CREATE_CONSUMER, key, groupName, name);
        }
        return added;
    }

    /// The consumer that takes over entries. It is seen, or made, with the first of them and not before.
    private ConsumerReader claimant() {
        ConsumerReader known = claimant;
        if (known == null) {
            known = consumer(in.bytes(3), false);
            claimant = known;
        }
        return known;
    }

    /// Writes an entry, and gives it to the consumer that wants to take over some. Where the reply has no room for it,
    /// that ends in its exception, and the entry stays where it is.
    ///
    /// @param bytesBehind that the end of the reply takes
    void claim(StreamId id, long deliveredMillis, long deliveries, boolean wantsId, long bytesBehind) {
        if (wantsId) {
            EntryReply.id(in.reply(), id);
        } else {
            EntryReply.entry(in.reply(), stream, id);
        }
        in.reply().reserve(bytesBehind);
        tell(group.give(id, claimant(), deliveredMillis, deliveries));
        in.changed();
    }

    /// A pending entry was deleted from the stream: nobody has to acknowledge it.
    void forget(PendingEntry entry) {
        tell(entry);
        group.acknowledge(entry);
        in.changed();
    }

    /// An entry is delivered as a new one: the group goes on to it.
    void goOnTo(StreamId id) {
        if (!id.isAfter(group.lastId())) {
            return;
        }
        StreamReader reader = stream.reader();
        long read = group.read();
        if (read != GroupReader.UNKNOWN && !reader.hasHolesBehind(id)) {
            read++;
        } else if (reader.added() != 0) {
            read = reader.addedUpTo(id);
        }
        group.delivered(id, read);
    }

    /// How long the command is that tells the replicas of one entry, given to a consumer with a name of this length.
    long toldBytes(int consumerLength) {
        return (long) TOLD_BYTES + key.length + groupName.length + consumerLength;
    }

    /// Whether the replicas can be told of one more entry that is claimed.
    boolean mayClaimMore() {
        return new HeapBudget(in).commandsOf(toldBytes(in.request().length(3))) > 0;
    }

    /// Replicas hear who has an entry now, and how often it was delivered.
    void tell(PendingEntry entry) {
        in.propagateInstead(
                XCLAIM,
                key,
                groupName,
                entry.consumer().name(),
                ZERO,
                Ids.bytes(entry.id()),
                TIME,
                DecimalText.bytes(entry.deliveredMillis()),
                RETRY_COUNT,
                DecimalText.bytes(entry.deliveries()),
                FORCE,
                JUST_ID,
                LAST_ID,
                Ids.bytes(group.lastId()));
    }

    /// Replicas hear how far the group is.
    void tellLast() {
        in.propagateInstead(
                XGROUP,
                SET_ID,
                key,
                groupName,
                Ids.bytes(group.lastId()),
                ENTRIES_READ,
                DecimalText.bytes(group.read()));
    }
}
