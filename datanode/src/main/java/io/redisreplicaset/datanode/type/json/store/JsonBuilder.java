package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.type.json.text.JsonSink;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Packs the value that a decoder reports. Strings and containers that outgrow the inline limits move off the heap as
/// they arrive, so the heap holds at most one inline value per open container.
///
/// It reserves its own memory. After any exception, the caller must call [#discard]. Of several members with the same
/// name, the last value stays, in the first position.
public final class JsonBuilder implements JsonSink {
    private static final int INITIAL_BYTES = 256;

    private final ValueParts parts;
    private final Memory memory;

    /// The open containers, each a header followed by the entries that are not yet in its tree.
    private final PackedBuffer values = new PackedBuffer(INITIAL_BYTES);

    private final List<Container> containers = new ArrayList<>();

    /// The innermost open container, if `depth` is not 0.
    private Container current = new Container();

    private int depth;
    private long treeCount;

    /// The leading parts of the current string are in one of these.
    private final PackedBuffer shortText = new PackedBuffer(0);

    private @Nullable ChunkTree longText;

    private static final class Container {
        int tag;
        int start;
        int entryStart;
        int count;
        boolean hasName;
        long earlierTreeCount;

        /// A Bloom filter of the names in the buffer, which spares most members the search for a duplicate.
        long nameBits;

        @Nullable
        ChunkTree tree;
    }

    public JsonBuilder(ValueParts parts) {
        this.parts = parts;
        this.memory = parts.memory();
    }

    boolean isFor(ValueParts other) {
        return parts.equals(other);
    }

    /// Hands over the complete value. The builder can then take another one.
    public JsonInput build() {
        JsonInput input;
        if (treeCount > 0) {
            Extent.requireSavable(Extent.of(memory, values, 0, values.length()).textBytes());
            reserve(values.length());
            input = JsonInput.offHeap(parts, Block.create(memory, values.bytes(), 0, values.length(), true));
        } else {
            PackedBuffer copy = new PackedBuffer(values.length()).addBytes(values.bytes(), 0, values.length());
            input = JsonInput.onHeap(parts, copy);
        }
        reset();
        return input;
    }

    /// Frees the unfinished value. The builder can then take another one.
    public void discard() {
        Packed.forEachTree(values, 0, values.length(), this::free);
        for (Container container : containers) {
            if (container.tree != null) {
                free(container.tree.reference());
                container.tree = null;
            }
        }
        if (longText != null) {
            free(longText.reference());
        }
        reset();
    }

    private void reset() {
        values.truncate(0);
        shortText.truncate(0);
        longText = null;
        depth = 0;
        treeCount = 0;
    }

    private void free(int tree) {
        TreeFreer.freeNow(memory, tree);
    }

    private void reserve(int bytes) {
        memory.reserveForElement(bytes);
    }

    // --- scalars ---

    @Override
    public void nullValue() {
        values.addTag(Packed.NULL);
        endValue();
    }

    @Override
    public void bool(boolean value) {
        values.addTag(value ? Packed.TRUE : Packed.FALSE);
        endValue();
    }

    @Override
    public void integer(long value) {
        values.addInteger(value);
        endValue();
    }

    @Override
    public void unsigned(long value) {
        values.addUnsigned(value);
        endValue();
    }

    @Override
    public void floating(double value) {
        values.addDouble(value);
        endValue();
    }

    @Override
    public void stringPart(byte[] bytes, int offset, int length) {
        if (longText == null && length <= Packed.MAX_INLINE_BYTES - shortText.length()) {
            shortText.addBytes(bytes, offset, length);
            return;
        }
        reserve(shortText.length() + length);
        if (longText == null) {
            longText = newTree(Packed.STRING_TREE);
            longText.appendText(shortText.bytes(), 0, shortText.length());
            shortText.truncate(0);
        }
        longText.appendText(bytes, offset, offset + length);
    }

    @Override
    public void string(byte[] bytes, int offset, int length) {
        if (longText == null && shortText.length() == 0 && length <= Packed.MAX_INLINE_BYTES) {
            values.addString(bytes, offset, length);
        } else {
            stringPart(bytes, offset, length);
            if (longText == null) {
                values.addString(shortText.bytes(), 0, shortText.length());
            } else {
                values.addTree(longText);
            }
            shortText.truncate(0);
            longText = null;
        }
        endValue();
    }

    // --- containers ---

    @Override
    public void beginArray() {
        begin(Packed.ARRAY);
    }

    @Override
    public void beginObject() {
        begin(Packed.OBJECT);
    }

    private void begin(int tag) {
        if (depth == containers.size()) {
            containers.add(new Container());
        }
        Container container = containers.get(depth++);
        current = container;
        container.tag = tag;
        container.start = values.length();
        container.entryStart = values.addEmpty(tag).length();
        container.earlierTreeCount = treeCount;
        container.count = 0;
        container.hasName = false;
        container.nameBits = 0;
    }

    @Override
    public void end() {
        Container container = current;
        if (container.tree == null) {
            values.endContainer(container.start, container.count, treeCount > container.earlierTreeCount);
        } else {
            ChunkTree tree = moveToTree(container);
            container.tree = null;
            values.truncate(container.start);
            values.addTree(tree);
        }
        if (--depth > 0) {
            current = containers.get(depth - 1);
        }
        endValue();
    }

    /// Counts the value at the end of the buffer as a part of its container.
    private void endValue() {
        if (depth == 0) {
            return;
        }
        Container container = current;
        container.hasName = container.tag == Packed.OBJECT && !container.hasName;
        if (!container.hasName) {
            endEntry(container);
        }
    }

    private void endEntry(Container container) {
        boolean isObject = container.tag == Packed.OBJECT;
        if (!isObject || !replaceDuplicate(container)) {
            container.count++;
        }
        int length = values.length() - container.start;
        if (container.tree == null
                ? !Packed.fitsInline(container.tag, length, container.count)
                : isObject || length >= ChunkTree.CHUNK_BYTES || container.count == ChunkTree.MAX_CHUNK_ELEMENTS) {
            moveToTree(container);
        }
        container.entryStart = values.length();
    }

    /// Lets the last member in the buffer replace an earlier one there with the same name, and returns whether it did.
    /// A name that is a tree sends its object to a tree, which finds duplicates itself.
    private boolean replaceDuplicate(Container object) {
        byte[] bytes = values.bytes();
        int name = object.entryStart;
        if (Packed.isTree(bytes[name] & 0xFF)) {
            memory.reserveHeapForLoad(TextReader.ofBuffer(memory, values, name).left());
            moveToTree(object);
            return true;
        }
        int nameEnd = name + Packed.length(bytes, name);
        long bit = 1L << (bytes[name] + 7 * bytes[(name + nameEnd) >>> 1] + 13 * bytes[nameEnd - 1]);
        boolean mayBeDuplicate = (object.nameBits & bit) != 0;
        object.nameBits |= bit;
        for (int at = object.start + Packed.CONTAINER_HEADER_BYTES; mayBeDuplicate && at < name; ) {
            int value = at + Packed.length(bytes, at);
            int end = value + Packed.length(bytes, value);
            if (bytes[value - 1] == bytes[nameEnd - 1] && Arrays.equals(bytes, at, value, bytes, name, nameEnd)) {
                Packed.forEachTree(values, value, end, this::free);
                values.replaceWithTail(at, end, name);
                return true;
            }
            at = end;
        }
        return false;
    }

    /// Moves a container's entries from the buffer to its tree.
    private ChunkTree moveToTree(Container container) {
        int entries = container.start + Packed.CONTAINER_HEADER_BYTES;
        reserve(values.length() - entries);
        if (container.tree == null) {
            container.tree = newTree(Packed.treeTag(container.tag));
        }
        container.tree.appendEntries(values, entries, this::free);
        values.truncate(entries);
        container.count = 0;
        return container.tree;
    }

    private ChunkTree newTree(int tag) {
        treeCount++;
        return ChunkTree.create(parts, tag);
    }
}
