package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.type.json.text.JsonNumbers;
import io.redisreplicaset.datanode.value.ValueParts;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A read-only view of one value: in a [JsonDocument], in a [JsonInput], or a constant on the heap. It is valid until
/// its document changes or its input is closed, and never beyond the command.
public final class JsonNode {
    static final int MAX_SCALAR_BYTES = 1 + Long.BYTES;

    public static final JsonNode NULL = ofBuffer(scalar().addTag(Packed.NULL));
    public static final JsonNode EMPTY_ARRAY = ofBuffer(scalar().addEmpty(Packed.ARRAY));
    public static final JsonNode EMPTY_OBJECT = ofBuffer(scalar().addEmpty(Packed.OBJECT));

    final DataReader data;
    final long at;

    /// Needed to search a tree. Null on the heap, where there are no trees, and in a snapshot.
    private final @Nullable ValueParts parts;

    JsonNode(DataReader data, long at, @Nullable ValueParts parts) {
        this.data = data;
        this.at = at;
        this.parts = parts;
    }

    /// Returns the root value of a document, possibly in a snapshot. Its containers can be iterated but not searched.
    public static JsonNode ofDocument(DataReader data, int root) {
        return new JsonNode(data, Block.start(data, root), null);
    }

    static JsonNode ofBuffer(PackedBuffer value) {
        return new JsonNode(value, 0, null);
    }

    private static PackedBuffer scalar() {
        return new PackedBuffer(MAX_SCALAR_BYTES);
    }

    public static JsonNode of(boolean value) {
        return ofBuffer(scalar().addTag(value ? Packed.TRUE : Packed.FALSE));
    }

    public static JsonNode of(long value) {
        return ofBuffer(scalar().addInteger(value));
    }

    public static JsonNode of(double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("JSON has no number " + value);
        }
        return ofBuffer(scalar().addDouble(value));
    }

    /// @param text must be valid UTF-8 if the node is to be stored
    public static JsonNode ofString(byte[] text) {
        return ofBuffer(new PackedBuffer(MAX_SCALAR_BYTES + text.length).addString(text, 0, text.length));
    }

    int tag() {
        return Packed.tag(data, at);
    }

    /// Identifies this value among those of its document, until that changes.
    public long position() {
        return at;
    }

    /// Returns the value of the same document that has this [#position].
    public JsonNode nodeAt(long position) {
        return new JsonNode(data, position, parts);
    }

    public JsonKind kind() {
        return Packed.kind(tag());
    }

    // --- scalars ---

    /// Whether this is no container, and no larger than a number.
    boolean isSmallScalar() {
        return !Packed.isTree(tag()) && !kind().isContainer() && Packed.length(data, at) <= MAX_SCALAR_BYTES;
    }

    public boolean booleanValue() {
        return tag() == Packed.TRUE;
    }

    /// The value of an integer, or its bits if it [#isUnsigned].
    public long longValue() {
        return Packed.bits(data, at);
    }

    /// Whether this is a signed 64-bit integer.
    public boolean isLong() {
        return kind() == JsonKind.INTEGER && !isUnsigned();
    }

    /// Whether this is an integer above [Long#MAX_VALUE].
    public boolean isUnsigned() {
        return tag() == Packed.UINT64;
    }

    /// The value of any number, rounded if it is a large integer.
    public double doubleValue() {
        int tag = tag();
        long bits = Packed.bits(data, at);
        if (Packed.isDecimal(tag)) {
            return bits / Packed.powerOfTen(Packed.scale(tag));
        } else if (tag == Packed.DOUBLE) {
            return Double.longBitsToDouble(bits);
        }
        return tag == Packed.UINT64 ? JsonNumbers.unsignedToDouble(bits) : (double) bits;
    }

    /// Copies a string to the heap, as UTF-8.
    ///
    /// @throws MemoryRefusedException if there is no heap for it
    public byte[] stringBytes() {
        TextReader text = text();
        if (parts != null) {
            parts.memory().reserveHeapForLoad(text.left());
        }
        return text.toBytes();
    }

    /// Copies at most `maxBytes` of a string at a time, and cuts it only between characters.
    public Iterator<byte[]> stringPieces(int maxBytes) {
        return new StringPieces(text(), maxBytes);
    }

    TextReader text() {
        return new TextReader(data, at);
    }

    // --- containers ---

    /// The number of elements, members, or bytes of a string; 0 for other values.
    public int size() {
        int tag = tag();
        if (Packed.isTree(tag)) {
            return TreeHeader.size(data, Packed.tree(data, at));
        } else if (Packed.isInlineContainer(tag)) {
            return Packed.count(data, at);
        }
        return kind() == JsonKind.STRING ? text().left() : 0;
    }

    /// Returns null if there is no such member, or this is not an object.
    public @Nullable JsonNode member(byte[] name) {
        int tag = tag();
        long member = -1;
        if (tag == Packed.OBJECT) {
            member = Packed.findMember(data, at + Packed.CONTAINER_HEADER_BYTES, at + Packed.length(data, at), name);
        } else if (tag == Packed.OBJECT_TREE) {
            ChunkTree.Entry entry = tree().member(name);
            member = entry == null ? -1 : entry.at();
        }
        return member < 0 ? null : nodeAt(member + Packed.length(data, member));
    }

    /// Returns null if the index is negative or too large, or this is not an array.
    public @Nullable JsonNode element(int index) {
        if (kind() != JsonKind.ARRAY || index < 0 || index >= size()) {
            return null;
        }
        return nodeAt(
                tag() == Packed.ARRAY
                        ? Packed.skip(data, at + Packed.CONTAINER_HEADER_BYTES, index)
                        : tree().element(index).at());
    }

    ChunkTree tree() {
        return new ChunkTree(Objects.requireNonNull(parts, "a snapshot was searched"), Packed.tree(data, at), null);
    }

    /// Iterates over the elements or members in order. A scalar has none.
    public JsonChildren children() {
        return new JsonChildren(this);
    }

    /// Iterates over an array's elements from an index on, which must not be negative.
    public JsonChildren children(int from) {
        return new JsonChildren(this, from);
    }

    // --- comparing and measuring ---

    /// Whether both values have the same type and content. The order of members does not matter.
    public boolean deepEquals(JsonNode other) {
        return JsonComparison.areEqual(this, other, false);
    }

    /// Like [#deepEquals], but `1` equals `1.0`.
    public boolean deepEqualsByValue(JsonNode other) {
        return JsonComparison.areEqual(this, other, true);
    }

    /// Compares two strings by their bytes, which is the order of their code points.
    public int compareString(JsonNode other) {
        return text().compareTo(other.text());
    }

    /// The levels of containers in this value: 0 for a scalar, 1 for `[]`. This visits every descendant.
    public int depth() {
        if (!kind().isContainer()) {
            return 0;
        }
        int deepest = 0;
        for (JsonChildren children = children(); children.next(); ) {
            deepest = Math.max(deepest, children.value().depth());
        }
        return 1 + deepest;
    }

    /// The memory of this value. This scans at most one block.
    public long memoryBytes() {
        if (tag() == Packed.CONSTANT_STRING) {
            return size();
        }
        int length = Packed.length(data, at);
        return length + TreeHeader.nestedFootprint(data, at, at + length);
    }

    Extent extent() {
        if (tag() == Packed.CONSTANT_STRING) {
            long text = at + Packed.textOffset(Packed.CONSTANT_STRING);
            return new Extent(0, Extent.PUNCTUATION_BYTES + Extent.escapedLength(data, text, text + size()));
        }
        return Extent.of(data, data, at, at + Packed.length(data, at));
    }

    /// The value as compact JSON text.
    @Override
    public String toString() {
        return new String(new JsonPrinter().toBytes(this), StandardCharsets.UTF_8);
    }
}
