package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.type.json.text.JsonNumbers;
import java.util.Arrays;

/// [Packed] values on the heap, in a growing array. A position is an index into that array. The references of trees
/// among the values lead off the heap, so they cannot be followed through this reader.
final class PackedBuffer implements DataReader {
    private static final byte[] EMPTY = {};

    private byte[] bytes;
    private int length;

    PackedBuffer(int capacity) {
        bytes = capacity == 0 ? EMPTY : new byte[capacity];
    }

    /// Reads an array without copying it.
    static PackedBuffer wrap(byte[] bytes) {
        PackedBuffer buffer = new PackedBuffer(0);
        buffer.bytes = bytes;
        buffer.length = bytes.length;
        return buffer;
    }

    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    void truncate(int newLength) {
        length = newLength;
    }

    /// Appends `count` undefined bytes and returns their position. This may replace [#bytes].
    int extend(int count) {
        if (bytes.length - length < count) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
        }
        length += count;
        return length - count;
    }

    // --- appending values ---

    PackedBuffer addTag(int tag) {
        return add(tag, 0, 0);
    }

    private PackedBuffer add(int tag, long content, int contentBytes) {
        int at = extend(1 + Long.BYTES);
        bytes[at] = (byte) tag;
        LittleEndian.putLong(bytes, at + 1, content);
        length = at + 1 + contentBytes;
        return this;
    }

    PackedBuffer addInteger(long value) {
        if (value >= 0 && value <= Packed.MAX_SMALL_INTEGER) {
            return addTag(Packed.SMALL_INTEGER + (int) value);
        } else if (value == (byte) value) {
            return add(Packed.INT8, value, Byte.BYTES);
        } else if (value == (short) value) {
            return add(Packed.INT16, value, Short.BYTES);
        }
        return value == (int) value ? add(Packed.INT32, value, Integer.BYTES) : add(Packed.INT64, value, Long.BYTES);
    }

    PackedBuffer addUnsigned(long value) {
        return value >= 0 ? addInteger(value) : add(Packed.UINT64, value, Long.BYTES);
    }

    /// A number such as 19.99 is stored as its digits if dividing them restores it exactly. That takes no more space
    /// than its text, and prints faster.
    PackedBuffer addDouble(double value) {
        long bits = Double.doubleToRawLongBits(value);
        if (Math.abs(value) >= JsonNumbers.MIN_PLAIN || bits == 0) {
            for (int scale = 1; scale <= Packed.MAX_SCALE; scale++) {
                int digits = (int) Math.rint(value * Packed.powerOfTen(scale));
                if (digits / Packed.powerOfTen(scale) == value) {
                    return digits == (short) digits
                            ? add(Packed.DECIMAL16 + scale, digits, Short.BYTES)
                            : add(Packed.DECIMAL32 + scale, digits, Integer.BYTES);
                }
            }
        }
        return add(Packed.DOUBLE, bits, Long.BYTES);
    }

    /// A text beyond [Packed#MAX_INLINE_BYTES] becomes a [Packed#CONSTANT_STRING], which must not be stored.
    PackedBuffer addString(byte[] text, int offset, int count) {
        if (count <= Packed.MAX_SHORT_STRING_BYTES) {
            addTag(count);
        } else if (count <= Packed.MAX_INLINE_BYTES) {
            add(Packed.STRING, Packed.textOffset(Packed.STRING) + (long) count, Short.BYTES);
        } else {
            add(Packed.CONSTANT_STRING, Packed.textOffset(Packed.CONSTANT_STRING) + (long) count, Integer.BYTES);
        }
        return addBytes(text, offset, count);
    }

    PackedBuffer addEmpty(int containerTag) {
        return add(containerTag, Packed.CONTAINER_HEADER_BYTES, Packed.CONTAINER_HEADER_BYTES - 1);
    }

    /// Completes the container at `start`, whose entries are the rest of the buffer.
    void endContainer(int start, int count, boolean hasTrees) {
        int field = (length - start) | (hasTrees ? Packed.HAS_TREES : 0);
        bytes[start + 1] = (byte) field;
        bytes[start + 2] = (byte) (field >> Byte.SIZE);
        bytes[start + Packed.COUNT] = (byte) count;
    }

    PackedBuffer addTree(ChunkTree tree) {
        return add(tree.tag(), tree.reference(), Integer.BYTES);
    }

    PackedBuffer addBytes(byte[] source, int offset, int count) {
        int at = extend(count);
        System.arraycopy(source, offset, bytes, at, count);
        return this;
    }

    PackedBuffer addBytes(DataReader source, long from, int count) {
        int at = extend(count);
        source.copyOut(from, bytes, at, count);
        return this;
    }

    /// Moves the bytes from `tail` on into the place of those in `[from, to)`.
    void replaceWithTail(int from, int to, int tail) {
        byte[] moved = Arrays.copyOfRange(bytes, tail, length);
        System.arraycopy(bytes, to, bytes, from + moved.length, tail - to);
        System.arraycopy(moved, 0, bytes, from, moved.length);
        length -= to - from;
    }

    // --- reading ---

    @Override
    public long at(int reference) {
        throw new IllegalStateException("a value on the heap was read as if it were stored");
    }

    @Override
    public byte getByte(long at) {
        return bytes[(int) at];
    }

    @Override
    public short getShort(long at) {
        return (short) ((bytes[(int) at] & 0xFF) | (bytes[(int) at + 1] << Byte.SIZE));
    }

    @Override
    public int getInt(long at) {
        return (getShort(at) & 0xFFFF) | (getShort(at + Short.BYTES) << Short.SIZE);
    }

    @Override
    public long getLong(long at) {
        return LittleEndian.getLong(bytes, (int) at);
    }

    @Override
    public void copyOut(long from, byte[] to, int offset, int count) {
        System.arraycopy(bytes, (int) from, to, offset, count);
    }

    @Override
    public void prefetch(int[] references, int from, int to) {}
}
