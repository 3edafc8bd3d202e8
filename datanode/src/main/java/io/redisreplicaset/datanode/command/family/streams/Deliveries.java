package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the entries that one XREADGROUP delivers.
///
/// The reply is written first, and only then are its entries marked as delivered. In the opposite order, an entry that
/// exceeded the reply's size limit would be marked but never sent.
final class Deliveries {
    /// Bytes kept free in the reply buffer for the RESP array headers, which are inserted after the entries are
    /// written.
    private static final int FRAME_BYTES = 64;

    /// Records how many entries XREADGROUP wrote to its reply for one stream.
    ///
    /// @param after the ID that the client gave to reread its pending entries; null if it asked for new entries
    ///     (`>`)
    /// @param claimed the idle entries that precede the new ones, with CLAIM
    private record Written(
            ConsumerGroupChanges work, @Nullable StreamId after, List<PendingEntry> claimed, long entries) {}

    private final Invocation in;
    private final ReadOptions options;
    private final PendingBudget budget;
    private final List<Written> written = new ArrayList<>();
    private final List<ConsumerGroupChanges> attempts = new ArrayList<>();
    private final Set<KeyBytes> keys = new HashSet<>();
    private boolean isCutShort;
    private int streams;

    Deliveries(Invocation in, ReadOptions options) {
        this.in = in;
        this.options = options;
        this.budget = new PendingBudget(in);
    }

    /// The number of streams in the reply.
    int streams() {
        return streams;
    }

    /// Called before XREADGROUP reads each stream. If the request names a stream a second time, the entries read so
    /// far are marked as delivered now. Otherwise the second read would return them again.
    void begin(int keyIndex, ConsumerGroupChanges work) {
        if (!keys.add(new KeyBytes(in.bytes(keyIndex)))) {
            commit();
        }
        attempts.add(work);
    }

    // ---- Writing stream entries to the XREADGROUP reply

    /// Writes the idle entries and then undelivered ones, as many as fit: see [#stopEarly].
    ///
    /// @return false if none fits
    boolean writeNew(ConsumerGroupChanges work, List<PendingEntry> idle, long max) {
        RespWriter reply = in.reply();
        int mark = reply.length();
        int end = mark;
        int count = 0;
        StreamEntries entries = unread(work);
        try {
            boolean mayHaveNew = !work.group.lastId().equals(StreamId.LAST);
            while (count < max && (count < idle.size() || (mayHaveNew && entries.next()))) {
                if (assignsEntries() && !budget.tryAdd(work, 1, in.request().length(options.groupAt() + 1))) {
                    stopEarly(count, ErrorReply.memoryRefused());
                    break;
                }
                if (count < idle.size()) {
                    writeIdle(work, idle.get(count));
                } else if (options.claims()) {
                    EntryReply.claimed(reply, entries, 0, 0);
                } else {
                    EntryReply.entry(reply, entries);
                }
                reply.reserve(FRAME_BYTES);
                end = reply.length();
                count++;
            }
        } catch (RespOverflowException _) {
            stopEarly(count, ErrorReply.replyTooLarge());
            reply.truncate(end);
        }
        if (count == 0) {
            return false;
        }
        reply.insertArrayHeader(mark, count);
        int claimed = Math.min(count, idle.size());
        add(new Written(work, null, idle.subList(0, claimed), count - claimed));
        return true;
    }

    /// Leaves the entries after the first `count` of a stream for the next request.
    ///
    /// @throws ErrorReply in a script or transaction, or if the reply would wrongly be empty
    void stopEarly(int count, ErrorReply cause) {
        if (count == 0 && streams == 0) {
            throw cause;
        }
        if (!isCutShort) {
            isCutShort = true;
            in.node().changeBuffer().stopEarly(in, cause);
        }
    }

    private void writeIdle(ConsumerGroupChanges work, PendingEntry idle) {
        StreamEntries entry = work.stream.entries(idle.id(), idle.id(), false);
        if (!entry.next()) {
            throw new IllegalStateException("the idle entry " + idle.id() + " is not in its stream");
        }
        EntryReply.claimed(in.reply(), entry, IdleEntries.idleMillis(idle, in.nowMillis()), idle.deliveries());
    }

    /// Whether entries become pending for the consumer. NOACK does not apply to claimed ones.
    private boolean assignsEntries() {
        return !options.needsNoAcknowledgement() || options.claims();
    }

    /// Writes the consumer's pending (unacknowledged) entries to the reply. An entry that was deleted from the
    /// stream appears as its ID with a null body.
    ///
    /// @param max the maximum number of entries; 0 for all
    void writePending(ConsumerGroupChanges work, StreamId after, long max) {
        RespWriter reply = in.reply();
        int mark = reply.length();
        int count = 0;
        ConsumerReader consumer = work.group.consumer(consumerName());
        PendingEntry entry = pendingAfter(work, consumer, after);
        while (entry != null && (max == 0 || count < max)) {
            StreamId id = entry.id();
            if (!EntryReply.entry(reply, work.stream, id)) {
                reply.array(2);
                EntryReply.id(reply, id);
                reply.nilArray();
            }
            count++;
            entry = pendingAfter(work, consumer, id);
        }
        reply.insertArrayHeader(mark, count);
        add(new Written(work, after, List.of(), count));
    }

    private void add(Written entries) {
        written.add(entries);
        streams++;
    }

    private byte[] consumerName() {
        return in.bytes(options.groupAt() + 1);
    }

    private static StreamEntries unread(ConsumerGroupChanges work) {
        return work.stream.entries(work.group.lastId().next(), StreamId.LAST, false);
    }

    private static @Nullable PendingEntry pendingAfter(
            ConsumerGroupChanges work, @Nullable ConsumerReader consumer, StreamId id) {
        return consumer == null || id.equals(StreamId.LAST) ? null : work.group.pendingFrom(id.next(), consumer);
    }

    // ---- Marking the entries as delivered in the consumer group

    /// Records the entries in the reply as delivered to the consumer.
    void commit() {
        for (Written entries : written) {
            ConsumerGroupChanges work = entries.work;
            ConsumerReader consumer =
                    work.consumer(consumerName(), options.needsNoAcknowledgement() || entries.after != null);
            for (PendingEntry idle : entries.claimed) {
                work.assign(idle.id(), consumer, in.nowMillis(), idle.nextDeliveries());
            }
            if (entries.after == null) {
                commitNew(work, consumer, entries.entries);
            } else {
                commitPending(work, consumer, entries.after, entries.entries);
            }
            in.changed();
        }
        attempts.forEach(work -> work.attempted(consumerName()));
        attempts.clear();
        written.clear();
    }

    private void commitNew(ConsumerGroupChanges work, ConsumerReader consumer, long count) {
        if (count == 0) {
            return;
        }
        StreamId first = work.group.lastId().next();
        StreamEntries entries = unread(work);
        for (long i = 0; i < count && entries.next(); i++) {
            work.advanceTo(entries.id());
            if (!options.needsNoAcknowledgement()) {
                work.group.assign(entries.id(), consumer, in.nowMillis(), 1);
            }
        }
        if (!options.needsNoAcknowledgement()) {
            work.group.active(consumer, in.nowMillis());
            // The PEL takes its memory first, because only the changes can go to disk.
            byte[] name = consumerName();
            StreamEntries delivered = work.stream.entries(first, work.group.lastId(), false);
            while (delivered.next()) {
                work.propagateDelivery(name, delivered.id());
            }
        }
        work.propagateLastId(); // XCLAIM carries the last ID, but not the entries-read counter
    }

    private void commitPending(ConsumerGroupChanges work, ConsumerReader consumer, StreamId after, long count) {
        PendingEntry entry = pendingAfter(work, consumer, after);
        for (long i = 0; i < count && entry != null; i++) {
            StreamId id = entry.id();
            if (work.stream.has(id)) {
                work.group.assign(id, consumer, in.nowMillis(), entry.nextDeliveries());
            }
            entry = pendingAfter(work, consumer, id);
        }
    }
}
