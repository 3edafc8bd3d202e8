package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.ChangeBuffer;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamValue;
import org.jspecify.annotations.Nullable;

/// Applies one command's changes to a consumer group, and replicates them as XCLAIM and XGROUP commands.
///
/// Replicas cannot replay the original command (such as XREADGROUP), because its result depends on the clock and on
/// what other consumers have read.
final class ConsumerGroupChanges {

    /// The fixed size of each XCLAIM that [#propagateClaim] sends to replicas. The key, group and consumer names
    /// are counted separately.
    private static final int XCLAIM_BYTES = 256;

    /// A released entry's delivery time is set back by about 31 years. It then sorts before all delivered
    /// entries, in the order of release, and is idle even on a replica that lacks XNACK.
    private static final long RELEASED_AGE_MILLIS = 1_000_000_000_000L;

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

    ConsumerGroupChanges(Invocation in, int keyIndex, StreamValue stream, ConsumerGroup group) {
        this.in = in;
        this.keyIndex = keyIndex;
        this.key = in.bytes(keyIndex);
        this.groupName = group.name();
        this.stream = stream;
        this.group = group;
    }

    /// Finds or creates a consumer, and updates its `seen-time`.
    ///
    /// @param propagatesCreation whether to replicate a new consumer with XGROUP CREATECONSUMER. This is
    ///     unnecessary if an XCLAIM follows, because that also creates the consumer on replicas
    ConsumerReader consumer(byte[] name, boolean propagatesCreation) {
        ConsumerReader present = group.consumer(name);
        if (present != null) {
            group.seen(present, in.nowMillis());
            return present;
        }
        ConsumerReader added = group.addConsumer(name, in.nowMillis());
        in.changed();
        in.event(KeyspaceEvents.STREAM, "xgroup-createconsumer", keyIndex);
        if (propagatesCreation) {
            in.propagateInstead(XGROUP, CREATE_CONSUMER, key, groupName, name);
        }
        return added;
    }

    /// Returns the consumer that XCLAIM or XAUTOCLAIM assigns entries to. It is created if necessary.
    private ConsumerReader claimant() {
        ConsumerReader known = claimant;
        if (known == null) {
            known = consumer(in.bytes(3), false);
            claimant = known;
        }
        return known;
    }

    /// Claims one stream entry: writes it to the reply, then assigns it to the new consumer. If the reply would
    /// exceed its size limit, this throws and the entry keeps its owner.
    ///
    /// @param trailerBytes the space to reserve for the rest of the reply
    void claim(StreamId id, long deliveredMillis, long deliveries, boolean wantsId, long trailerBytes) {
        if (wantsId) {
            EntryReply.id(in.reply(), id);
        } else {
            EntryReply.entry(in.reply(), stream, id);
        }
        in.reply().reserve(trailerBytes);
        assign(id, claimant(), deliveredMillis, deliveries);
        in.changed();
    }

    /// Makes an entry pending for the consumer, and updates the consumer's `active-time`.
    void assign(StreamId id, ConsumerReader consumer, long deliveredMillis, long deliveries) {
        propagateClaim(group.assign(id, consumer, deliveredMillis, deliveries));
        group.active(consumer, in.nowMillis());
    }

    /// Releases an entry for XNACK. A command from a Redis master is not rewritten: replicas receive it as it
    /// came.
    void release(StreamId id, long deliveries) {
        PendingEntry entry = group.release(id, Math.max(0, in.nowMillis() - RELEASED_AGE_MILLIS), deliveries);
        if (in.client().isUpstream()) {
            in.changed();
        } else if (stream.has(id)) {
            propagateClaim(entry);
            in.changed();
        } else {
            dropPending(entry); // as the XCLAIM of a deleted entry does on a replica
        }
    }

    /// Records a read or claim that may have found nothing: it still creates the consumer or updates its
    /// `seen-time`. If memory is full, the consumer is created by its first delivery instead.
    void attempted(byte[] name) {
        if (group.consumer(name) != null || group.reservePending(0)) {
            consumer(name, true);
        }
    }

    /// Drops a pending entry whose stream entry has been deleted.
    void dropPending(PendingEntry entry) {
        propagateClaim(entry);
        group.acknowledge(entry);
        in.changed();
    }

    /// Updates the consumer group's `last-delivered-id` and `entries-read` after the entry `id` was delivered.
    void advanceTo(StreamId id) {
        if (!id.isAfter(group.lastId())) {
            return;
        }
        StreamReader reader = stream.reader();
        long read = group.read();
        if (reader.hasValidCount(group)) {
            // Replicas refuse a negative counter, so it must not overflow.
            read = read == Long.MAX_VALUE ? read : read + 1;
        } else if (reader.added() != 0) {
            read = reader.addedUpTo(id);
        }
        group.delivered(id, read);
    }

    /// The size in bytes of the XCLAIM command that replicates the delivery of one stream entry. `consumerLength`
    /// is the length of the consumer's name.
    long propagatedBytes(int consumerLength) {
        return (long) XCLAIM_BYTES + key.length + groupName.length + consumerLength;
    }

    /// Whether the XCLAIM commands so far have found memory. See [ChangeBuffer#stopEarly] for what happens if not.
    boolean mayClaimMore() {
        ChangeBuffer buffer = in.node().changeBuffer();
        if (buffer.isOverdrawn() && !in.client().isUpstream()) {
            buffer.stopEarly(in, HeapBudget.tooManyChanges());
            return false;
        }
        return true;
    }

    /// Propagates the first delivery of an entry.
    void propagateDelivery(byte[] consumer, StreamId id) {
        propagateClaim(consumer, id, in.nowMillis(), 1, id);
    }

    /// Propagates a pending entry's owner, delivery time and delivery count as an XCLAIM.
    private void propagateClaim(PendingEntry entry) {
        propagateClaim(
                entry.consumer().name(), entry.id(), entry.deliveredMillis(), entry.deliveries(), group.lastId());
    }

    private void propagateClaim(byte[] consumer, StreamId id, long deliveredMillis, long deliveries, StreamId lastId) {
        in.propagateInBatches(
                XCLAIM,
                key,
                groupName,
                consumer,
                ZERO,
                Ids.bytes(id),
                TIME,
                DecimalText.bytes(deliveredMillis),
                RETRY_COUNT,
                DecimalText.bytes(deliveries),
                FORCE,
                JUST_ID,
                LAST_ID,
                Ids.bytes(lastId));
    }

    /// Propagates the group's last delivered ID as XGROUP SETID.
    void propagateLastId() {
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
