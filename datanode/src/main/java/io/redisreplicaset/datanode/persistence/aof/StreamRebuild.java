package io.redisreplicaset.datanode.persistence.aof;

import static io.redisreplicaset.datanode.persistence.aof.CommandWriter.write;
import static java.util.Objects.requireNonNull;

import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.ConsumerReader;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the commands that rebuild a stream: entries, counters, and consumer groups with their consumers and pending
/// entries. XCLAIM refuses an ID that is not in the stream, so a pending entry whose message was deleted is either
/// lost, as in Redis's AOF, or claimed while a placeholder has its ID.
final class StreamRebuild {
    private final byte[] key;
    private final StreamReader stream;
    private final RespWriter out;
    private final PendingCommands adds;
    private final StreamEntries entries;
    private final Iterator<GroupReader> groups;
    private final Iterator<IdempotencyRecord> idempotency;

    private final @Nullable DeletedPendingIds placeholdersToAdd;
    private final @Nullable DeletedPendingIds placeholdersToRemove;
    private @Nullable StreamId nextPlaceholder;
    private long placeholders;
    private boolean hasEntry;
    private boolean hasCounters;
    private byte[] group = {};
    private Iterator<ConsumerReader> consumers = Collections.emptyIterator();
    private Iterator<PendingEntry> pending = Collections.emptyIterator();

    /// @param adds gets each entry's XADD, and must be written before the next [#writeNext]
    StreamRebuild(byte[] key, StreamReader stream, RespWriter out, PendingCommands adds, boolean keepsDeletedPending) {
        this.key = key;
        this.stream = stream;
        this.out = out;
        this.adds = adds;
        this.entries = stream.entries();
        this.groups = stream.groups();
        this.idempotency = IdempotencyRecord.allOf(stream);
        this.placeholdersToAdd = keepsDeletedPending ? new DeletedPendingIds(stream) : null;
        this.placeholdersToRemove = keepsDeletedPending ? new DeletedPendingIds(stream) : null;
        this.nextPlaceholder = placeholdersToAdd == null ? null : placeholdersToAdd.next();
        this.hasEntry = entries.next();
    }

    /// Writes the next command that rebuilds the stream, or returns false if nothing was left to write.
    boolean writeNext() {
        if (!hasCounters) {
            writeEntryOrCounters();
        } else if (consumers.hasNext()) {
            write(out, "XGROUP", "CREATECONSUMER", key, group, consumers.next().name());
        } else if (pending.hasNext()) {
            PendingEntry entry = pending.next();
            write(
                    out,
                    "XCLAIM",
                    key,
                    group,
                    entry.consumer().name(),
                    0,
                    entry.id(),
                    "TIME",
                    entry.deliveredMillis(),
                    "RETRYCOUNT",
                    entry.deliveries(),
                    "JUSTID",
                    "FORCE");
        } else if (groups.hasNext()) {
            GroupReader next = groups.next();
            group = next.name();
            consumers = next.consumers();
            pending = next.pending();
            write(out, "XGROUP", "CREATE", key, group, next.lastId(), "ENTRIESREAD", next.read());
        } else if (placeholders > 0) {
            removePlaceholder();
        } else if (idempotency.hasNext()) {
            out.request(idempotency.next().toCommand(key));
        } else {
            return false;
        }
        return true;
    }

    private void removePlaceholder() {
        StreamId id = requireNonNull(requireNonNull(placeholdersToRemove).next());
        placeholders--;
        if (stream.length() == 0 || id.isBefore(stream.firstId())) {
            // Unlike XDEL, this leaves max-deleted-entry-id alone.
            write(out, "XTRIM", key, "MAXLEN", stream.length() + placeholders);
        } else {
            write(out, "XDEL", key, id);
        }
    }

    private void writeEntryOrCounters() {
        if (nextPlaceholder != null && (!hasEntry || nextPlaceholder.isBefore(entries.id()))) {
            write(out, "XADD", key, nextPlaceholder, "", "");
            placeholders++;
            nextPlaceholder = requireNonNull(placeholdersToAdd).next();
            return;
        }
        if (hasEntry) {
            List<Object> words = new ArrayList<>(List.of("XADD", key, entries.id()));
            entries.forEachStoredField((field, value) -> Collections.addAll(words, field, value));
            adds.add(words);
            hasEntry = entries.next();
            return;
        }
        hasCounters = true;
        if (stream.length() + placeholders == 0) {
            // Create an empty stream by adding an entry with MAXLEN 0.
            write(out, "XADD", key, "MAXLEN", 0, "0-1", "", "");
        }
        StreamId deleted = stream.highestDeletedId();
        // XSETID rejects a last ID below its MAXDELETEDID argument. For such a stream, set a higher last ID first, and
        // lower it with a second XSETID.
        boolean isSetBack = stream.lastId().isBefore(deleted);
        StreamId last = isSetBack ? deleted : stream.lastId();
        write(out, "XSETID", key, last, "ENTRIESADDED", stream.added(), "MAXDELETEDID", deleted);
        if (isSetBack) {
            write(out, "XSETID", key, stream.lastId());
        }
    }
}
