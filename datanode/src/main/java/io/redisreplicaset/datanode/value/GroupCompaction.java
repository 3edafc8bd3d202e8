package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;

/// Incrementally defragments a consumer group: first its pending entries, then each consumer.
final class GroupCompaction {
    /// The bit position of the consumer number (from 1) in the defragmentation cursor. The bits below it hold the
    /// position in that consumer's pending entries.
    private static final int CONSUMER_SHIFT = 32;

    private static final long MAX_CONSUMERS = 0xFFFF;

    /// Defragmentation does not move a consumer with more pending entries than this, because each of them points to
    /// the consumer and would need updating.
    private static final int MAX_BACK_REFERENCES = 1024;

    private final Memory memory;
    private final OptionalTree pending;
    private final OptionalTree consumers;

    GroupCompaction(Memory memory, OptionalTree pending, OptionalTree consumers) {
        this.memory = memory;
        this.pending = pending;
        this.consumers = consumers;
    }

    long step(long from) {
        if (from == 0) {
            consumers.compact(0, CollectionValue.STEP_SIZE, record -> record);
        }
        long consumer = from >>> CONSUMER_SHIFT;
        long position = from & 0xFFFF_FFFFL;
        if (consumer > consumers.size()) {
            return 0; // done: consumers were deleted, so the cursor is past the last one
        }
        long next = consumer == 0
                ? pending.compact(position, 1, this::moveEntry)
                : compactConsumer(consumers.at(consumer - 1), position);
        if (next != 0) {
            return consumer << CONSUMER_SHIFT | next;
        }
        return consumer < Math.min(consumers.size(), MAX_CONSUMERS) ? (consumer + 1) << CONSUMER_SHIFT : 0;
    }

    private int moveEntry(int entry) {
        if (!memory.isSparse(entry)) {
            return entry;
        }
        PendingEntry view = new PendingEntry(memory, entry);
        return pendingOf(view.consumerRecord()).move(view.id().seekBefore(memory), entry);
    }

    private OptionalTree pendingOf(int consumer) {
        return new OptionalTree(memory, memory.at(consumer) + ConsumerReader.PENDING);
    }

    private long compactConsumer(int consumer, long position) {
        int moved = position == 0 ? move(consumer) : consumer;
        return pendingOf(moved).compact(position, CollectionValue.STEP_SIZE, entry -> entry);
    }

    private int move(int consumer) {
        ConsumerReader before = new ConsumerReader(memory, consumer);
        if (!memory.isSparse(consumer) || before.pendingCount() > MAX_BACK_REFERENCES) {
            return consumer;
        }
        int moved = consumers.move(ConsumerReader.NAMED.seekTo(memory, before.name()), consumer);
        new ConsumerReader(memory, moved).pending().forEachRemaining(entry -> {
            long at = memory.at(entry.record) + PendingEntry.CONSUMER;
            memory.willWrite(at, Integer.BYTES);
            memory.putInt(at, moved);
        });
        return moved;
    }
}
