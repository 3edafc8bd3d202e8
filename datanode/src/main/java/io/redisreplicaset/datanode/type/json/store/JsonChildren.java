package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.function.IntSupplier;

/// Iterates over the elements of an array or the members of an object. It starts before the first one.
public final class JsonChildren {
    private final JsonNode parent;
    private final DataReader data;
    private final boolean isObject;

    /// Returns a tree's next chunk, or 0 after the last one.
    private IntSupplier chunks = () -> 0;

    private long entry;
    private long value;
    private long next;
    private long end;
    private int index = -1;

    JsonChildren(JsonNode parent) {
        this(parent, 0);
    }

    JsonChildren(JsonNode parent, int from) {
        this.parent = parent;
        this.data = parent.data;
        this.isObject = parent.kind() == JsonKind.OBJECT;
        if (!parent.kind().isContainer() || from >= parent.size()) {
            return;
        }
        index = from - 1;
        if (Packed.isInlineContainer(parent.tag())) {
            next = Packed.skip(data, parent.at + Packed.CONTAINER_HEADER_BYTES, from);
            end = parent.at + Packed.length(data, parent.at);
        } else if (from == 0) {
            TreeIterator all = TreeHeader.iterator(data, Packed.tree(data, parent.at));
            chunks = () -> all.next() ? all.record() : 0;
        } else {
            ChunkTree.Entry first = parent.tree().element(from);
            TreeCursor cursor = first.chunk();
            next = first.at();
            end = Block.end(data, cursor.record());
            chunks = () -> {
                if (!cursor.isAtEnd()) {
                    cursor.next();
                }
                return cursor.isAtEnd() ? 0 : cursor.record();
            };
        }
    }

    /// Advances to the next child.
    ///
    /// @return false if there is none
    public boolean next() {
        if (next == end) {
            int chunk = chunks.getAsInt();
            if (chunk == 0) {
                return false;
            }
            next = Block.start(data, chunk);
            end = Block.end(data, chunk);
        }
        entry = next;
        value = isObject ? entry + Packed.length(data, entry) : entry;
        next = value + Packed.length(data, value);
        index++;
        return true;
    }

    public JsonNode value() {
        return parent.nodeAt(value);
    }

    public int index() {
        return index;
    }

    /// A copy of the current member's name.
    public byte[] name() {
        return nameNode().stringBytes();
    }

    /// The current member's name, as a string value.
    public JsonNode nameNode() {
        return parent.nodeAt(entry);
    }
}
