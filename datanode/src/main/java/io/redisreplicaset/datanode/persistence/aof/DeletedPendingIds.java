package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Iterates in ascending order over the IDs that are pending in some consumer group but are no longer in the stream.
/// It omits IDs that contradict the stream's counters, which only XSETID can cause.
final class DeletedPendingIds {
    private record GroupCursor(StreamId id, Iterator<PendingEntry> rest) {}

    private final PriorityQueue<GroupCursor> groups = new PriorityQueue<>(Comparator.comparing(GroupCursor::id));
    private final StreamEntries entries;
    private final StreamId lastId;
    private boolean hasEntry;
    private long allowed;
    private StreamId previous = StreamId.FIRST;

    DeletedPendingIds(StreamReader stream) {
        stream.groups().forEachRemaining(group -> advance(group.pending()));
        entries = stream.entries();
        hasEntry = entries.next();
        lastId = stream.lastId();
        allowed = stream.added() - stream.length();
    }

    /// Returns null after the last ID.
    @Nullable
    StreamId next() {
        while (allowed > 0 && !groups.isEmpty()) {
            GroupCursor first = groups.remove();
            advance(first.rest);
            if (first.id.isAfter(previous) && !first.id.isAfter(lastId) && !isInStream(first.id)) {
                previous = first.id;
                allowed--;
                return first.id;
            }
        }
        return null;
    }

    private void advance(Iterator<PendingEntry> pending) {
        if (pending.hasNext()) {
            groups.add(new GroupCursor(pending.next().id(), pending));
        }
    }

    private boolean isInStream(StreamId id) {
        while (hasEntry && entries.id().isBefore(id)) {
            hasEntry = entries.next();
        }
        return hasEntry && entries.id().equals(id);
    }
}
