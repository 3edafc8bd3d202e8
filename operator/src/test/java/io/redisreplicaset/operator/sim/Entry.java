package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.HistoryMarker;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One command in a replication stream, linked to its predecessor. An entry therefore represents a whole data set, and
/// a snapshot is a reference to one. Equality is by identity; [#hash] shows whether two entries represent the same
/// bytes.
final class Entry {
    /// The payload of an entry.
    sealed interface Content {
        /// A client write, whose id is unique within a run.
        record Write(int id) implements Content {}

        record Marker(HistoryMarker marker) implements Content {}

        /// The master's keepalive in the replication stream.
        record Ping() implements Content {}

        /// The placeholder entry of an empty replication stream.
        record Nothing() implements Content {}
    }

    static final Entry NOTHING = new Entry(null, new Content.Nothing(), 0, Optional.empty(), 0, 17);

    private final @Nullable Entry before;
    private final Content content;
    private final long endOffset;
    private final Optional<HistoryMarker> marker;
    private final int lastWrite;
    private final long hash;

    private Entry(
            @Nullable Entry before,
            Content content,
            long endOffset,
            Optional<HistoryMarker> marker,
            int lastWrite,
            long hash) {
        this.before = before;
        this.content = content;
        this.endOffset = endOffset;
        this.marker = marker;
        this.lastWrite = lastWrite;
        this.hash = hash;
    }

    Entry followedBy(Content next, int length) {
        long end = endOffset + length;
        Optional<HistoryMarker> latest = next instanceof Content.Marker(HistoryMarker own) ? Optional.of(own) : marker;
        int write = next instanceof Content.Write(int id) ? id : lastWrite;
        return new Entry(this, next, end, latest, write, mix(hash * 31 + end * 7 + next.hashCode()));
    }

    /// An entry at the same offset without predecessors, for the mutation that discards data too early.
    Entry emptied() {
        return new Entry(null, new Content.Nothing(), endOffset, marker, 0, hash);
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        return mixed ^ (mixed >>> 29);
    }

    Content content() {
        return content;
    }

    long endOffset() {
        return endOffset;
    }

    int length() {
        return before == null ? 0 : (int) (endOffset - before.endOffset);
    }

    /// The latest epoch marker up to and including this entry.
    Optional<HistoryMarker> marker() {
        return marker;
    }

    /// The epoch of this entry, or 0 before the first marker.
    long epoch() {
        return marker.map(HistoryMarker::epoch).orElse(0L);
    }

    long rootEpoch() {
        return marker.map(HistoryMarker::rootEpoch).orElse(0L);
    }

    /// The id of the latest write, which a read returns, or 0 if there is none.
    int lastWrite() {
        return lastWrite;
    }

    boolean isEmpty() {
        return lastWrite == 0;
    }

    /// A hash of the replication stream up to and including this entry.
    long hash() {
        return hash;
    }

    /// The entries after `cursor`, oldest first. The cursor must be in this replication stream.
    List<Entry> since(Entry cursor) {
        List<Entry> entries = new ArrayList<>();
        for (Entry at = this; at.before != null && !at.equals(cursor); at = at.before) {
            entries.add(at);
        }
        return entries.reversed();
    }

    /// The entry that ends at that offset; empty where none does.
    Optional<Entry> endingAt(long offset) {
        Entry at = this;
        while (at.before != null && at.endOffset > offset) {
            at = at.before;
        }
        return at.endOffset == offset ? Optional.of(at) : Optional.empty();
    }

    /// The ids of all writes up to and including this entry.
    BitSet writes() {
        BitSet ids = new BitSet();
        for (Entry at = this; at.before != null; at = at.before) {
            if (at.content instanceof Content.Write(int id)) {
                ids.set(id);
            }
        }
        return ids;
    }

    @Override
    public String toString() {
        return epoch() + ":" + endOffset;
    }
}
