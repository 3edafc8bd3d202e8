package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import org.jspecify.annotations.Nullable;

/// A mutable view of a stream's consumer group. Main thread only.
public final class ConsumerGroup extends GroupReader {
    /// The memory of a pending entry: its record, plus a tree entry in both the group's and the consumer's PEL.
    public static final int BYTES_PER_PENDING_ENTRY = 48 + 2 * OptionalTree.BYTES_PER_ENTRY;

    /// The extra bytes reserved when adding pending entries, to cover B+ tree node splits and a new consumer.
    private static final int BYTES_AHEAD = 8192;

    private final Memory memory;
    private final OptionalTree pending;
    private final OptionalTree consumers;

    ConsumerGroup(Memory memory, int record) {
        super(memory, record);
        this.memory = memory;
        this.pending = new OptionalTree(memory, memory.at(record) + PENDING);
        this.consumers = new OptionalTree(memory, memory.at(record) + CONSUMERS);
    }

    /// Sets the group's last delivered id.
    ///
    /// @param read the group's entries-read counter, or [#UNKNOWN]
    public void delivered(StreamId last, long read) {
        long at = memory.at(record);
        memory.willWrite(at, PENDING);
        last.write(memory, at);
        memory.putLong(at + READ, read);
    }

    // ---- Finding, adding and removing consumers

    /// Returns the consumer with this name, or null.
    public @Nullable ConsumerReader consumer(byte[] name) {
        int found = ConsumerReader.NAMED.find(memory, consumers, name);
        return found == 0 ? null : new ConsumerReader(memory, found);
    }

    /// Adds a consumer. The name must not exist yet.
    public ConsumerReader addConsumer(byte[] name, long nowMillis) {
        int added = ConsumerReader.NAMED.make(memory, name);
        memory.putLong(memory.at(added), nowMillis);
        memory.putLong(memory.at(added) + ConsumerReader.ACTIVE, ConsumerReader.NEVER_ACTIVE);
        consumers.add(ConsumerReader.NAMED.seekTo(memory, name), 0, added);
        return new ConsumerReader(memory, added);
    }

    /// The consumer that [holds the released entries][ConsumerReader#holdsReleased]; null before the first
    /// release.
    public @Nullable ConsumerReader releasedHolder() {
        return consumer(ConsumerReader.RELEASED);
    }

    /// Makes an entry pending without an owner, as XNACK does.
    ///
    /// @param order stored as the delivery time, so the entry with the lowest value is claimed first
    public PendingEntry release(StreamId id, long order, long deliveries) {
        ConsumerReader holder = releasedHolder();
        return assign(id, holder == null ? addConsumer(ConsumerReader.RELEASED, 0) : holder, order, deliveries);
    }

    public void seen(ConsumerReader consumer, long nowMillis) {
        setTime(memory.at(consumer.record), nowMillis);
    }

    public void active(ConsumerReader consumer, long nowMillis) {
        setTime(memory.at(consumer.record) + ConsumerReader.ACTIVE, nowMillis);
    }

    private void setTime(long at, long millis) {
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, millis);
    }

    /// Removes a consumer and its pending entries.
    public void remove(ConsumerReader consumer) {
        OptionalTree consumerPending = pendingOf(consumer.record);
        while (!consumerPending.freeIncrementally(CollectionValue.STEP_SIZE, this::forget)) {
            // Each call frees some of the consumer's pending entries, so repeat until none is left.
        }
        consumers.remove(ConsumerReader.NAMED.seekTo(memory, consumer.name()));
        memory.free(consumer.record);
    }

    private void forget(int entry) {
        pending.remove(StreamId.read(memory, memory.at(entry)).seekBefore(memory));
        memory.free(entry);
    }

    private OptionalTree pendingOf(int consumer) {
        return new OptionalTree(memory, memory.at(consumer) + ConsumerReader.PENDING);
    }

    // ---- Reading, assigning and acknowledging pending entries (PEL)

    /// Reserves memory for `entries` more pending entries, and returns whether that succeeded.
    public boolean reservePending(long entries) {
        return memory.prepare(BYTES_AHEAD + entries * BYTES_PER_PENDING_ENTRY);
    }

    /// Returns the group's first pending entry at or after `id`, or null.
    public @Nullable PendingEntry pendingFrom(StreamId id) {
        return viewOf(pending.firstAfter(id.seekBefore(memory)));
    }

    /// Returns the consumer's first pending entry at or after `id`, or null.
    public @Nullable PendingEntry pendingFrom(StreamId id, ConsumerReader consumer) {
        return viewOf(pendingOf(consumer.record).firstAfter(id.seekBefore(memory)));
    }

    /// Returns the pending entry with this id, or null.
    public @Nullable PendingEntry pending(StreamId id) {
        PendingEntry next = pendingFrom(id);
        return next != null && next.id().equals(id) ? next : null;
    }

    public @Nullable PendingEntry lastPending() {
        return viewOf(pending.last());
    }

    private @Nullable PendingEntry viewOf(int entry) {
        return entry == 0 ? null : new PendingEntry(memory, entry);
    }

    /// Assigns a pending entry to a consumer, creating it or taking it from its previous consumer.
    public PendingEntry assign(StreamId id, ConsumerReader consumer, long deliveredMillis, long deliveries) {
        PendingEntry present = pending(id);
        PendingEntry entry = present == null ? add(id, deliveredMillis, deliveries) : present;
        int before = entry.consumerRecord();
        long at = memory.at(entry.record);
        memory.willWrite(at, PendingEntry.SIZE);
        memory.putLong(at + PendingEntry.DELIVERED, deliveredMillis);
        memory.putLong(at + PendingEntry.DELIVERIES, deliveries);
        if (before != consumer.record) {
            if (before != 0) {
                pendingOf(before).remove(id.seekBefore(memory));
            }
            memory.putInt(at + PendingEntry.CONSUMER, consumer.record);
            pendingOf(consumer.record).add(id.seekBefore(memory), id.millis(), entry.record);
        }
        return entry;
    }

    /// Adds a pending entry that belongs to no consumer yet. RDB loading needs this, because the file lists a
    /// group's pending entries before its consumers.
    PendingEntry add(StreamId id, long deliveredMillis, long deliveries) {
        int entry = memory.allocate(PendingEntry.SIZE);
        long at = memory.at(entry);
        id.write(memory, at);
        memory.putLong(at + PendingEntry.DELIVERED, deliveredMillis);
        memory.putLong(at + PendingEntry.DELIVERIES, deliveries);
        memory.putInt(at + PendingEntry.CONSUMER, 0);
        pending.add(id.seekBefore(memory), id.millis(), entry);
        return new PendingEntry(memory, entry);
    }

    /// Removes a pending entry.
    public void acknowledge(PendingEntry entry) {
        pendingOf(entry.consumerRecord()).remove(entry.id().seekBefore(memory));
        forget(entry.record);
    }

    // ---- Copying, measuring, freeing and defragmenting the group

    void copyAll(GroupReader other) {
        delivered(other.lastId(), other.read());
        other.consumers().forEachRemaining(consumer -> {
            memory.reserveForElement(consumer.storedName().length());
            ConsumerReader copy = addConsumer(consumer.name(), consumer.seenMillis());
            active(copy, consumer.activeMillis());
            consumer.pending().forEachRemaining(entry -> {
                memory.reserveForElement(BYTES_PER_PENDING_ENTRY);
                assign(entry.id(), copy, entry.deliveredMillis(), entry.deliveries());
            });
        });
    }

    long bytes() {
        return memory.sizeOf(record)
                + pending.bytes()
                + pending.size() * BYTES_PER_PENDING_ENTRY
                + consumers.bytes()
                + consumers.size() * (OptionalTree.BYTES_PER_ENTRY + pending.bytes());
    }

    /// Frees the next part of the group.
    ///
    /// @return whether it is completely freed
    boolean freeIncrementally(int maxEntries) {
        if (!pending.freeIncrementally(maxEntries, memory::free)) {
            return false;
        }
        int consumer = consumers.first();
        if (consumer == 0) {
            memory.free(record);
            return true;
        }
        if (pendingOf(consumer).freeIncrementally(maxEntries, _ -> {})) {
            consumers.removeFirst();
            memory.free(consumer);
        }
        return false;
    }

    /// Performs one defragmentation step on the group's consumers and pending entries.
    ///
    /// @param from 0, then the result of the previous call
    /// @return the cursor for the next step, or 0 when done
    long compact(long from) {
        return new GroupCompaction(memory, pending, consumers).step(from);
    }
}
