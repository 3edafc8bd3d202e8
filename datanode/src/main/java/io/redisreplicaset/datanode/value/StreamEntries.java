package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Iterates over a range of stream entries in live or snapshot data, which must not change meanwhile. Starts before the
/// first entry.
public final class StreamEntries {
    /// Receives the field-value pairs of a stream entry.
    @FunctionalInterface
    public interface Visitor {
        void field(byte[] field, byte[] value);
    }

    /// Supplies no stream nodes, for an empty stream.
    static final IntSupplier NO_NODES = () -> 0;

    private final DataReader data;
    private final IntSupplier nodes;
    private final StreamId min;
    private final StreamId max;
    private final boolean isBackwards;
    private @Nullable StreamNode node;
    private int entry;
    private StreamId id = StreamId.FIRST;

    /// @param nodes returns the off-heap reference of the next stream node on each call, and 0 after the last one
    StreamEntries(DataReader data, IntSupplier nodes, StreamId min, StreamId max, boolean isBackwards) {
        this.data = data;
        this.nodes = nodes;
        this.min = min;
        this.max = max;
        this.isBackwards = isBackwards;
    }

    /// Advances to the next entry.
    ///
    /// @return false if there is none
    public boolean next() {
        StreamNode here = step();
        while (here != null) {
            if (!here.isDeleted(entry)) {
                id = here.id(entry);
                if (isBackwards ? id.isBefore(min) : id.isAfter(max)) {
                    return false;
                }
                if (isBackwards ? !id.isAfter(max) : !id.isBefore(min)) {
                    return true;
                }
            }
            here = step();
        }
        return false;
    }

    /// Advances by one entry, including deleted ones. Returns its stream node, or null at the end.
    private @Nullable StreamNode step() {
        StreamNode here = node;
        if (here != null) {
            entry = isBackwards ? here.previous(entry) : here.next(entry);
        }
        while (entry == 0) {
            int record = nodes.getAsInt();
            if (record == 0) {
                return null;
            }
            here = new StreamNode(data, record);
            entry = isBackwards ? here.last() : here.first();
        }
        node = here;
        return here;
    }

    private StreamNode node() {
        StreamNode here = node;
        if (here == null) {
            throw new IllegalStateException("no entry yet");
        }
        return here;
    }

    public StreamId id() {
        return id;
    }

    /// How many fields the entry has.
    public int fields() {
        return node().fieldsOf(entry);
    }

    public void forEachField(Visitor visitor) {
        node().forEachField(entry, visitor);
    }

    /// Like [#forEachField], without copying.
    public void forEachStoredField(BiConsumer<StoredBytes, StoredBytes> visitor) {
        node().forEachStoredField(entry, visitor);
    }
}
