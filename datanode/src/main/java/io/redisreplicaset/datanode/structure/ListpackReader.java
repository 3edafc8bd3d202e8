package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.text.DecimalText;

/// Reads a [Listpack] in live or snapshot data.
///
/// An element is identified by its byte *offset* from the start of the listpack; 0 means none. Later elements have
/// larger offsets.
public class ListpackReader {
    static final int HEADER = 6;

    /// The header's element count when the real count does not fit in it.
    static final int UNKNOWN_COUNT = 0xFFFF;

    private static final int COUNT = 4;

    /// The header and backlen of a 7-bit integer or a string of up to 63 bytes, one byte each.
    private static final int MIN_OVERHEAD = 2;

    private final DataReader data;
    long start;

    public ListpackReader(DataReader data, int reference) {
        this(data, reference, 0);
    }

    /// @param gap the number of free bytes in front of the listpack, from [Listpack#gap]
    public ListpackReader(DataReader data, int reference, long gap) {
        this.data = data;
        this.start = data.at(reference) + gap;
    }

    /// The listpack's total size in bytes, as Redis writes it to an RDB.
    public int length() {
        return data.getInt(start);
    }

    /// The memory that holds the listpack.
    public DataReader data() {
        return data;
    }

    /// The listpack's start address in [#data].
    public long start() {
        return start;
    }

    int headerCount() {
        return data.getShort(start + COUNT) & UNKNOWN_COUNT;
    }

    /// The number of elements. With 65,535 or more, this scans the listpack.
    public int size() {
        int size = headerCount();
        if (size == UNKNOWN_COUNT) {
            size = 0;
            for (int at = first(); at != 0; at = next(at)) {
                size++;
            }
        }
        return size;
    }

    // --- navigation ---

    private int unsigned(int at) {
        return data.getByte(start + at) & 0xFF;
    }

    private int orNone(int at) {
        return unsigned(at) == ListpackEntry.END ? 0 : at;
    }

    public int first() {
        return orNone(HEADER);
    }

    public int last() {
        return previous(length() - 1);
    }

    public int next(int at) {
        return orNone(after(at));
    }

    /// The offset just past the element at `at`.
    int after(int at) {
        return after(at, unsigned(at));
    }

    /// @param kind the element's encoding byte, passed around because the JIT cannot merge repeated off-heap reads
    private int after(int at, int kind) {
        if (kind < ListpackEntry.SMALL_NUMBER) {
            return at + MIN_OVERHEAD + (kind < ListpackEntry.SMALL_STRING ? 0 : kind & 0x3F);
        }
        int length = headerLength(kind) + contentLength(at, kind);
        return at + length + ListpackEntry.backLengthSize(length);
    }

    public int previous(int at) {
        if (at == HEADER) {
            return 0;
        }
        int length = 0;
        int shift = 0;
        int end = at - 1;
        while (true) {
            int bits = unsigned(end);
            length |= (bits & 127) << shift;
            if (bits < 128) {
                return end - length;
            }
            shift += 7;
            end--;
        }
    }

    /// The element at an index, which counts from the end if it is negative: -1 is the last.
    public int at(int index) {
        int size = headerCount();
        if (size != UNKNOWN_COUNT && index > size / 2) {
            index -= size; // use a negative index, because the element is nearer the tail
            if (index >= 0) {
                return 0;
            }
        }
        int at = index < 0 ? last() : first();
        for (int i = index; i > 0 && at != 0; i--) {
            at = next(at);
        }
        for (int i = index; i < -1 && at != 0; i++) {
            at = previous(at);
        }
        return at;
    }

    // --- element access ---

    public boolean isNumber(int at) {
        return isNumberKind(unsigned(at));
    }

    private static boolean isNumberKind(int kind) {
        return kind < ListpackEntry.SMALL_STRING
                || (kind >= ListpackEntry.SMALL_NUMBER && kind < ListpackEntry.MIDDLE_STRING)
                || kind > ListpackEntry.LARGE_STRING;
    }

    /// The value of an element that is a number.
    public long number(int at) {
        return number(at, unsigned(at));
    }

    private long number(int at, int kind) {
        if (kind < ListpackEntry.SMALL_STRING) {
            return kind;
        }
        if (kind < ListpackEntry.MIDDLE_STRING) {
            int number = (kind & 0x1F) << 8 | unsigned(at + 1);
            return number >= 0x1000 ? number - 0x2000 : number;
        }
        long digits = start + at + 1;
        return switch (kind) {
            case ListpackEntry.INT16 -> data.getShort(digits);
            case ListpackEntry.INT24 -> data.getInt(start + at) >> Byte.SIZE; // drops the encoding byte
            case ListpackEntry.INT32 -> data.getInt(digits);
            case ListpackEntry.INT64 -> data.getLong(digits);
            default -> throw invalidKind(kind);
        };
    }

    /// The size of the element's header, which precedes its string or integer data.
    private static int headerLength(int kind) {
        return kind >= ListpackEntry.MIDDLE_STRING && kind < ListpackEntry.LARGE_STRING
                ? 2
                : kind == ListpackEntry.LARGE_STRING ? 5 : 1;
    }

    /// The size of the element's string or integer data, excluding the header and backlen.
    public int contentLength(int at) {
        return contentLength(at, unsigned(at));
    }

    private int contentLength(int at, int kind) {
        if (kind < ListpackEntry.SMALL_STRING) {
            return 0;
        }
        if (kind < ListpackEntry.SMALL_NUMBER) {
            return kind & 0x3F;
        }
        if (kind < ListpackEntry.MIDDLE_STRING) {
            return 1;
        }
        if (kind < ListpackEntry.LARGE_STRING) {
            return (kind & 0xF) << 8 | unsigned(at + 1);
        }
        return switch (kind) {
            case ListpackEntry.LARGE_STRING -> data.getInt(start + at + 1);
            case ListpackEntry.INT16 -> 2;
            case ListpackEntry.INT24 -> 3;
            case ListpackEntry.INT32 -> 4;
            case ListpackEntry.INT64 -> 8;
            default -> throw invalidKind(kind);
        };
    }

    private static IllegalStateException invalidKind(int kind) {
        return new IllegalStateException("invalid listpack encoding byte " + kind);
    }

    /// The address in [#data] of a string element's bytes.
    public long stringAt(int at) {
        return start + at + headerLength(unsigned(at));
    }

    /// Returns the element as a string, with integers formatted in decimal.
    public byte[] bytes(int at) {
        int kind = unsigned(at);
        if (isNumberKind(kind)) {
            return DecimalText.bytes(number(at, kind));
        }
        return data.copyOf(start + at + headerLength(kind), contentLength(at, kind), false);
    }

    /// Whether an element is a string of these bytes.
    private boolean isString(int at, int kind, byte[] value, int offset, int length) {
        return contentLength(at, kind) == length
                && !isNumberKind(kind)
                && data.hasBytes(start + at + headerLength(kind), value, offset, length);
    }

    /// Whether the listpack contains this sequence of elements at offset `at`.
    public boolean has(int at, ListpackBatch elements) {
        return at + elements.length() < length() && elements.isAt(data, start + at);
    }

    /// Finds the first element equal to the value, starting at offset `from`. Skips `skip` elements after each
    /// comparison, for example to compare only the fields of field-value pairs.
    ///
    /// @return the element's offset, or 0 if not found
    public int find(byte[] value, int offset, int length, int from, int skip) {
        if (from == 0) {
            return 0;
        }
        boolean wantsNumber = DecimalText.isLong(value, offset, length);
        long wanted = wantsNumber ? DecimalText.parse(value, offset, length) : 0;
        int toSkip = 0;
        int kind;
        for (int at = from; (kind = unsigned(at)) != ListpackEntry.END; at = after(at, kind)) {
            if (toSkip > 0) {
                toSkip--;
            } else if (wantsNumber
                    ? isNumberKind(kind) && number(at, kind) == wanted
                    : isString(at, kind, value, offset, length)) {
                return at;
            } else {
                toSkip = skip;
            }
        }
        return 0;
    }
}
