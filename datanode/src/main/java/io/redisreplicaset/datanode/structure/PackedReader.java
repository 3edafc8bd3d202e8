package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.Arrays;

/// Reads a [Packed] row, now or in a snapshot.
///
/// An element is named by its *offset* from the start of the row; 0 is none. Offsets grow along the row.
public class PackedReader {
    static final int HEADER = 6;

    /// In place of the number of elements: there are more than the header can tell.
    static final int MANY = 0xFFFF;

    private static final int COUNT = 4;

    private final DataReader data;
    long start;

    public PackedReader(DataReader data, int reference) {
        this(data, reference, 0);
    }

    /// @param gap what [Packed#gap] told
    public PackedReader(DataReader data, int reference, long gap) {
        this.data = data;
        this.start = data.at(reference) + gap;
    }

    /// Bytes of the whole row: those are a listpack as Redis writes it into its dumps.
    public int length() {
        return data.getInt(start);
    }

    /// What the row lies in.
    public DataReader data() {
        return data;
    }

    /// Where in the [#data] the row begins.
    public long start() {
        return start;
    }

    public byte[] toListpack() {
        byte[] bytes = new byte[length()];
        data.copyOut(start, bytes, 0, bytes.length);
        return bytes;
    }

    int noted() {
        return data.getShort(start + COUNT) & MANY;
    }

    /// Elements in the row. Where there are 65,535 or more it has to count them.
    public int size() {
        int size = noted();
        if (size == MANY) {
            size = 0;
            for (int at = first(); at != 0; at = next(at)) {
                size++;
            }
        }
        return size;
    }

    // --- from one to the next ---

    private int unsigned(int at) {
        return data.getByte(start + at) & 0xFF;
    }

    private int orNone(int at) {
        return unsigned(at) == PackedElement.END ? 0 : at;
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

    /// Where the element ends.
    int after(int at) {
        int length = stringStart(at) + contentLength(at);
        return at + length + PackedElement.backLengthSize(length);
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
        int size = noted();
        if (size != MANY && index > size / 2) {
            index -= size; // nearer from the end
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

    // --- what an element is ---

    public boolean isNumber(int at) {
        int kind = unsigned(at);
        return kind < PackedElement.SMALL_STRING
                || (kind >= PackedElement.SMALL_NUMBER && kind < PackedElement.MIDDLE_STRING)
                || kind > PackedElement.LARGE_STRING;
    }

    /// The value of an element that is a number.
    public long number(int at) {
        int kind = unsigned(at);
        if (kind < PackedElement.SMALL_STRING) {
            return kind;
        }
        if (kind < PackedElement.MIDDLE_STRING) {
            int number = (kind & 0x1F) << 8 | unsigned(at + 1);
            return number >= 0x1000 ? number - 0x2000 : number;
        }
        long digits = start + at + 1;
        return switch (contentLength(at)) {
            case Short.BYTES -> data.getShort(digits);
            case Integer.BYTES -> data.getInt(digits);
            case Long.BYTES -> data.getLong(digits);
            default -> data.getInt(start + at) >> Byte.SIZE; // three bytes behind the first
        };
    }

    /// Bytes before those of a string, or of a number that has its own.
    private int stringStart(int at) {
        int kind = unsigned(at);
        return kind >= PackedElement.MIDDLE_STRING && kind < PackedElement.LARGE_STRING
                ? 2
                : kind == PackedElement.LARGE_STRING ? 5 : 1;
    }

    /// Bytes of a string, or those that a number has of its own.
    public int contentLength(int at) {
        int kind = unsigned(at);
        if (kind < PackedElement.SMALL_STRING) {
            return 0;
        }
        if (kind < PackedElement.SMALL_NUMBER) {
            return kind & 0x3F;
        }
        if (kind < PackedElement.MIDDLE_STRING) {
            return 1;
        }
        if (kind < PackedElement.LARGE_STRING) {
            return (kind & 0xF) << 8 | unsigned(at + 1);
        }
        return switch (kind) {
            case PackedElement.LARGE_STRING -> data.getInt(start + at + 1);
            case PackedElement.INT16 -> 2;
            case PackedElement.INT24 -> 3;
            case PackedElement.INT32 -> 4;
            case PackedElement.INT64 -> 8;
            default -> throw new IllegalStateException("no element of a packed row begins with " + kind);
        };
    }

    /// Where in the [#data] the bytes of an element begin that is no number.
    public long stringAt(int at) {
        return start + at + stringStart(at);
    }

    /// An element as a client sees it.
    public byte[] bytes(int at) {
        if (isNumber(at)) {
            return DecimalText.bytes(number(at));
        }
        byte[] bytes = new byte[contentLength(at)];
        data.copyOut(stringAt(at), bytes, 0, bytes.length);
        return bytes;
    }

    /// Whether an element is a string of these bytes.
    private boolean isString(int at, byte[] value, int offset, int length) {
        return contentLength(at) == length && !isNumber(at) && data.hasBytes(stringAt(at), value, offset, length);
    }

    /// Whether these elements stand from an offset on.
    public boolean has(int at, PackedElements elements) {
        return at + elements.length < length() && data.hasBytes(start + at, elements.bytes, 0, elements.length);
    }

    /// The first element from an offset on that has a value, looking at each, or at one and passing over some: in a
    /// row of fields and values only fields count.
    ///
    /// @return its offset, 0 where there is none
    public int find(byte[] value, int offset, int length, int from, int passedOver) {
        boolean wantsNumber = DecimalText.isLong(value, offset, length);
        long wanted = wantsNumber ? DecimalText.parse(value, offset, length) : 0;
        for (int at = from; at != 0; at = next(at)) {
            if (wantsNumber ? isNumber(at) && number(at) == wanted : isString(at, value, offset, length)) {
                return at;
            }
            for (int i = 0; i < passedOver && at != 0; i++) {
                at = next(at);
            }
            if (at == 0) {
                return 0;
            }
        }
        return 0;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        for (int at = first(); at != 0; at = next(at)) {
            text.append(Arrays.toString(bytes(at)));
        }
        return text.append(']').toString();
    }
}
