package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamNode;
import io.redisreplicaset.datanode.value.StreamReader;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// Writes a stream in the RDB format of Redis 7.0: its nodes verbatim, its metadata and its consumer groups.
///
/// ```
///     nodes, ( id, listpack )…, entries, last id, first id, highest deleted id, entries added
///     groups, ( name, last id, entries read, pending entries, ( id, time, deliveries )…
///               consumers, ( name, time, pending entries, id… )… )…
/// ```
/// Each [IdempotencyRecord] follows as an aux field. Redis ignores those in a snapshot, and in a DUMP payload it
/// ignores all that follows the value.
final class StreamFormat extends CollectionContinuation {
    private final StreamReader stream;
    private final Iterator<StreamNode> nodes;
    private final Iterator<GroupReader> groups;
    private final Iterator<IdempotencyRecord> idempotency;
    private boolean hasMetadata;

    // The current consumer group's pending entries that have not been written yet.
    private Iterator<PendingEntry> pending = Collections.emptyIterator();
    private @Nullable GroupReader withoutConsumers;
    private Iterator<ConsumerReader> consumers = Collections.emptyIterator();
    private Iterator<PendingEntry> owned = Collections.emptyIterator();

    private StreamFormat(StreamReader stream) {
        this.stream = stream;
        this.nodes = stream.nodes();
        this.groups = stream.groups();
        this.idempotency = IdempotencyRecord.allOf(stream);
    }

    /// Starts writing a stream to the RDB.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(StreamReader stream, RdbOutput out) {
        out.length(stream.nodeCount());
        return new StreamFormat(stream).begin(out);
    }

    @Override
    boolean writeNext(RdbOutput out) {
        if (nodes.hasNext()) {
            node(nodes.next(), out);
        } else if (!hasMetadata) {
            writeMetadata(out);
        } else if (pending.hasNext()) {
            PendingEntry entry = pending.next();
            raw(entry.id(), out);
            out.fixed8(entry.deliveredMillis());
            out.length(entry.deliveries());
        } else if (withoutConsumers != null) {
            out.length(withoutConsumers.consumerCount());
            consumers = withoutConsumers.consumers();
            withoutConsumers = null;
        } else if (owned.hasNext()) {
            raw(owned.next().id(), out);
        } else if (consumers.hasNext()) {
            consumer(consumers.next(), out);
        } else if (groups.hasNext()) {
            group(groups.next(), out);
        } else if (idempotency.hasNext()) {
            idempotency.next().writeAux(out);
        } else {
            return false;
        }
        return true;
    }

    private void node(StreamNode node, RdbOutput out) {
        StreamId base = node.base();
        byte[] id = ByteBuffer.allocate(16)
                .putLong(base.millis())
                .putLong(base.sequence())
                .array();
        out.string(id, 0, id.length);
        string(node.storedListpack(), out);
    }

    private void writeMetadata(RdbOutput out) {
        hasMetadata = true;
        out.length(stream.length());
        id(stream.lastId(), out);
        id(stream.firstId(), out);
        id(stream.highestDeletedId(), out);
        out.length(stream.added());
        out.length(stream.groupCount());
    }

    private void group(GroupReader group, RdbOutput out) {
        pending = group.pending();
        withoutConsumers = group;
        string(group.storedName(), out, to -> {
            id(group.lastId(), to);
            to.length(group.read());
            to.length(group.pendingCount());
        });
    }

    private void consumer(ConsumerReader consumer, RdbOutput out) {
        owned = consumer.pending();
        string(consumer.storedName(), out, to -> {
            to.fixed8(consumer.seenMillis());
            to.length(consumer.pendingCount());
        });
    }

    private static void id(StreamId id, RdbOutput out) {
        out.length(id.millis());
        out.length(id.sequence());
    }

    /// Writes an id as 16 big-endian bytes.
    private static void raw(StreamId id, RdbOutput out) {
        out.fixed8(Long.reverseBytes(id.millis()));
        out.fixed8(Long.reverseBytes(id.sequence()));
    }
}
