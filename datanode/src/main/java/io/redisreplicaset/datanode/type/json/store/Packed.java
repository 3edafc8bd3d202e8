package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.function.IntConsumer;

/// The encoding of a value. Numbers are little-endian, and a length includes the tag.
///
/// | tag | value | content |
/// |---|---|---|
/// | `00`-`7F` | string of that many bytes | UTF-8 |
/// | `80`-`BF` | integer from 0 to 63 | |
/// | `C1`-`C9`, `D1`-`D9` | double with 1 to 9 decimals | its digits as an integer of 2 or 4 bytes |
/// | `E0`-`E2` | null, false, true | |
/// | `E3`-`E7` | integer | 1, 2, 4 or 8 bytes, or 8 unsigned |
/// | `E8` | double | 8 bytes |
/// | `F0` | string | length (2), UTF-8 |
/// | `F1`, `F2` | array, object | length (2), entry count (1), entries |
/// | `F3` | string constant, only on the heap | length (4), UTF-8 |
/// | `F8`-`FA` | string, array, object | reference to a [ChunkTree] (4) |
///
/// An array's entry is a value. An object's entry is a string and a value. The highest bit of a container's length is
/// set if there may be trees within it.
final class Packed {
    static final int SMALL_INTEGER = 0x80;
    static final int DECIMAL16 = 0xC0;
    static final int DECIMAL32 = 0xD0;
    static final int NULL = 0xE0;
    static final int FALSE = 0xE1;
    static final int TRUE = 0xE2;
    static final int INT8 = 0xE3;
    static final int INT16 = 0xE4;
    static final int INT32 = 0xE5;
    static final int INT64 = 0xE6;
    static final int UINT64 = 0xE7;
    static final int DOUBLE = 0xE8;
    static final int STRING = 0xF0;
    static final int ARRAY = 0xF1;
    static final int OBJECT = 0xF2;
    static final int CONSTANT_STRING = 0xF3;
    static final int STRING_TREE = 0xF8;
    static final int ARRAY_TREE = 0xF9;
    static final int OBJECT_TREE = 0xFA;

    static final int MAX_SHORT_STRING_BYTES = SMALL_INTEGER - 1;
    static final int MAX_SMALL_INTEGER = DECIMAL16 - SMALL_INTEGER - 1;
    static final int MAX_SCALE = 9;

    /// The offset of a container's entry count.
    static final int COUNT = 3;

    static final int HAS_TREES = 0x8000;
    static final int CONTAINER_HEADER_BYTES = 4;
    static final int TREE_BYTES = 5;

    /// The limits of inline values. They bound the time to scan or rewrite one.
    static final int MAX_INLINE_BYTES = 8 * 1024;

    private static final int MAX_INLINE_ELEMENTS = 255;
    private static final int MAX_INLINE_MEMBERS = 128;

    private static final double[] POWERS_OF_TEN = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

    /// By tag: the length of a value, or 0 if it follows the tag.
    private static final int[] LENGTHS = new int[256];

    private static final JsonKind[] KINDS = new JsonKind[256];

    static {
        for (int length = 0; length <= MAX_SHORT_STRING_BYTES; length++) {
            define(length, JsonKind.STRING, 1 + length);
        }
        for (int value = 0; value <= MAX_SMALL_INTEGER; value++) {
            define(SMALL_INTEGER + value, JsonKind.INTEGER, 1);
        }
        for (int scale = 1; scale <= MAX_SCALE; scale++) {
            define(DECIMAL16 + scale, JsonKind.DOUBLE, 1 + Short.BYTES);
            define(DECIMAL32 + scale, JsonKind.DOUBLE, 1 + Integer.BYTES);
        }
        define(NULL, JsonKind.NULL, 1);
        define(FALSE, JsonKind.BOOLEAN, 1);
        define(TRUE, JsonKind.BOOLEAN, 1);
        define(INT8, JsonKind.INTEGER, 1 + Byte.BYTES);
        define(INT16, JsonKind.INTEGER, 1 + Short.BYTES);
        define(INT32, JsonKind.INTEGER, 1 + Integer.BYTES);
        define(INT64, JsonKind.INTEGER, 1 + Long.BYTES);
        define(UINT64, JsonKind.INTEGER, 1 + Long.BYTES);
        define(DOUBLE, JsonKind.DOUBLE, 1 + Double.BYTES);
        define(STRING, JsonKind.STRING, 0);
        define(ARRAY, JsonKind.ARRAY, 0);
        define(OBJECT, JsonKind.OBJECT, 0);
        define(CONSTANT_STRING, JsonKind.STRING, 0);
        define(STRING_TREE, JsonKind.STRING, TREE_BYTES);
        define(ARRAY_TREE, JsonKind.ARRAY, TREE_BYTES);
        define(OBJECT_TREE, JsonKind.OBJECT, TREE_BYTES);
    }

    private static void define(int tag, JsonKind kind, int length) {
        KINDS[tag] = kind;
        LENGTHS[tag] = length;
    }

    static int tag(DataReader data, long at) {
        return data.getByte(at) & 0xFF;
    }

    static JsonKind kind(int tag) {
        return KINDS[tag];
    }

    static boolean isTree(int tag) {
        return tag >= STRING_TREE;
    }

    static boolean isInlineContainer(int tag) {
        return tag == ARRAY || tag == OBJECT;
    }

    /// The tag of the tree that replaces an inline container.
    static int treeTag(int containerTag) {
        return containerTag == ARRAY ? ARRAY_TREE : OBJECT_TREE;
    }

    static boolean fitsInline(int containerTag, int length, int count) {
        return length <= MAX_INLINE_BYTES
                && count <= (containerTag == ARRAY ? MAX_INLINE_ELEMENTS : MAX_INLINE_MEMBERS);
    }

    static int length(DataReader data, long at) {
        int length = LENGTHS[tag(data, at)];
        return length != 0 ? length : data.getShort(at + 1) & (HAS_TREES - 1);
    }

    static int length(byte[] bytes, int at) {
        int length = LENGTHS[bytes[at] & 0xFF];
        return length != 0 ? length : ((bytes[at + 1] & 0xFF) | (bytes[at + 2] << Byte.SIZE)) & (HAS_TREES - 1);
    }

    /// Returns the position after `count` values.
    static long skip(DataReader data, long from, int count) {
        long at = from;
        for (int i = 0; i < count; i++) {
            at += length(data, at);
        }
        return at;
    }

    /// The number of entries in an inline container.
    static int count(DataReader data, long at) {
        return data.getByte(at + COUNT) & 0xFF;
    }

    /// The reference in a tree value.
    static int tree(DataReader data, long at) {
        return data.getInt(at + 1);
    }

    /// Returns the position of the first tree among the values in `[from, to)` and their inline descendants, or `to`.
    static long nextTree(DataReader data, long from, long to) {
        long at = from;
        while (at < to) {
            int tag = tag(data, at);
            if (isTree(tag)) {
                break;
            }
            at += isInlineContainer(tag) && (data.getShort(at + 1) & HAS_TREES) != 0
                    ? CONTAINER_HEADER_BYTES
                    : length(data, at);
        }
        return at;
    }

    static boolean hasTrees(DataReader data, long from, long to) {
        return nextTree(data, from, to) < to;
    }

    /// Reports the reference of each tree that [#nextTree] finds.
    static void forEachTree(DataReader data, long from, long to, IntConsumer action) {
        for (long at = nextTree(data, from, to); at < to; at = nextTree(data, at + TREE_BYTES, to)) {
            action.accept(tree(data, at));
        }
    }

    /// Returns the position of the member with this name among the entries in `[from, to)`, or -1.
    static long findMember(DataReader data, long from, long to, byte[] name) {
        for (long at = from; at < to; ) {
            int tag = tag(data, at);
            if (tag <= MAX_SHORT_STRING_BYTES) {
                if (tag == name.length && data.hasBytes(at + 1, name, 0, tag)) {
                    return at;
                }
                at += 1 + tag;
            } else if (new TextReader(data, at).matches(name)) {
                return at;
            } else {
                at += length(data, at);
            }
            at += length(data, at);
        }
        return -1;
    }

    /// The offset of the text in a string that is not a tree.
    static int textOffset(int tag) {
        return tag == STRING ? 1 + Short.BYTES : tag == CONSTANT_STRING ? 1 + Integer.BYTES : 1;
    }

    static boolean isDecimal(int tag) {
        return tag > DECIMAL16 && tag < NULL;
    }

    static int scale(int decimalTag) {
        return decimalTag & 0xF;
    }

    static double powerOfTen(int scale) {
        return POWERS_OF_TEN[scale];
    }

    /// Reads an integer, the digits of a decimal, or the bits of a double.
    static long bits(DataReader data, long at) {
        int tag = tag(data, at);
        return switch (LENGTHS[tag] - 1) {
            case 0 -> tag - SMALL_INTEGER;
            case Byte.BYTES -> data.getByte(at + 1);
            case Short.BYTES -> data.getShort(at + 1);
            case Integer.BYTES -> data.getInt(at + 1);
            default -> data.getLong(at + 1);
        };
    }

    private Packed() {}
}
