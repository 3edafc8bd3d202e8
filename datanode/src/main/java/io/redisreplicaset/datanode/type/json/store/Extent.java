package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.type.json.text.JsonEscapes;
import io.redisreplicaset.datanode.value.extended.FieldSink;

/// Two measures of a run of values, including the trees among them.
///
/// @param treeBytes the memory of those trees
/// @param textBytes an upper bound for the length of their compact text, which does not depend on the layout
record Extent(long treeBytes, long textBytes) {
    /// The quotes or brackets of a value, and the comma or colon after it.
    static final int PUNCTUATION_BYTES = 3;

    /// No byte of a packed value stands for more text: a control character takes six, `false,` too.
    static final int MAX_TEXT_PER_BYTE = 6;

    /// By the length of a packed number: the longest text of such a number.
    private static final int[] NUMBER_BYTES = {
        0,
        "63".length(),
        "-128".length(),
        "-0.000032768".length(),
        0,
        "-0.214748364".length(),
        0,
        0,
        0,
        "-2.2250738585072014e-308".length()
    };

    /// Measures the values in `[from, to)`.
    ///
    /// @param trees holds the trees; `values` may be on the heap
    static Extent of(DataReader trees, DataReader values, long from, long to) {
        long treeBytes = 0;
        long textBytes = 0;
        for (long at = from; at < to; ) {
            int tag = Packed.tag(values, at);
            int length = Packed.isInlineContainer(tag) ? Packed.CONTAINER_HEADER_BYTES : Packed.length(values, at);
            if (Packed.isTree(tag)) {
                treeBytes += TreeHeader.footprint(trees, Packed.tree(values, at));
                textBytes += TreeHeader.textBytes(trees, Packed.tree(values, at));
            } else {
                textBytes += switch (Packed.kind(tag)) {
                    case NULL, BOOLEAN -> "false,".length();
                    case INTEGER, DOUBLE -> NUMBER_BYTES[length] + 1;
                    case STRING -> PUNCTUATION_BYTES + escapedLength(values, at + Packed.textOffset(tag), at + length);
                    case ARRAY, OBJECT -> PUNCTUATION_BYTES;
                };
            }
            at += length;
        }
        return new Extent(treeBytes, textBytes);
    }

    boolean hasTrees() {
        return treeBytes > 0;
    }

    static long escapedLength(DataReader text, long from, long to) {
        long length = 0;
        long at = from;
        for (; at + Long.BYTES <= to && !JsonEscapes.needsEscape(text.getLong(at)); at += Long.BYTES) {
            length += Long.BYTES;
        }
        for (; at < to; at++) {
            length += JsonEscapes.length(text.getByte(at));
        }
        return length;
    }

    /// @throws InvalidJsonException if a document with this much text could not be loaded from an RDB
    static void requireSavable(long textBytes) {
        if (textBytes > FieldSink.MAX_STRING_BYTES) {
            throw new InvalidJsonException("a document may have at most 2 GiB of text");
        }
    }
}
