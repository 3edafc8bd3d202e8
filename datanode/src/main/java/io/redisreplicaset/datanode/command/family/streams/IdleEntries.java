package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.value.PendingEntry;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/// The pending entries that XREADGROUP with CLAIM takes over. The PEL is ordered by ID only, so all of it is scanned.
///
/// @param entries longest idle first
/// @param nextMillis if there are none, the time until there can be one
record IdleEntries(List<PendingEntry> entries, long nextMillis) {
    /// The heap of a found entry, with its references in the queue and the sorted list.
    private static final int ENTRY_BYTES = 48;

    private static final Comparator<PendingEntry> OLDEST_FIRST =
            Comparator.comparingLong(PendingEntry::deliveredMillis).thenComparing(PendingEntry::id);

    static IdleEntries find(
            ConsumerGroupChanges work, long minIdleMillis, long max, long nowMillis, HeapBudget budget) {
        PriorityQueue<PendingEntry> found = new PriorityQueue<>(OLDEST_FIRST.reversed());
        long nextMillis = minIdleMillis;
        for (Iterator<PendingEntry> pending = work.group.pending(); pending.hasNext(); ) {
            PendingEntry entry = pending.next();
            long remaining = minIdleMillis - idleMillis(entry, nowMillis);
            if (remaining > 0) {
                nextMillis = Math.min(nextMillis, remaining);
            } else if (ranksAmong(found, max, entry) && work.stream.has(entry.id())) {
                found.add(entry);
                if (found.size() > max) {
                    found.remove();
                } else {
                    budget.take(ENTRY_BYTES);
                }
            }
        }
        return new IdleEntries(found.stream().sorted(OLDEST_FIRST).toList(), nextMillis);
    }

    private static boolean ranksAmong(PriorityQueue<PendingEntry> found, long max, PendingEntry entry) {
        return found.size() < max || OLDEST_FIRST.compare(entry, found.element()) < 0;
    }

    static long idleMillis(PendingEntry entry, long nowMillis) {
        return Math.max(0, nowMillis - entry.shownDeliveredMillis());
    }
}
