package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.StoredBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Encodes RDB tokens into a growable, reusable buffer.
final class RdbOutput {
    /// The longest string that is compressed and written in one step: about 1 ms of work.
    static final int MAX_CHUNK_BYTES = 256 * 1024;

    /// Shorter strings do not benefit from compression.
    private static final int MIN_COMPRESS_BYTES = 21;

    /// After this many similar-sized strings in a row have compressed poorly, compression is tried only
    /// occasionally, until it works again. Otherwise incompressible values, such as images and random IDs, would
    /// take up most of a snapshot's time.
    private static final int FAILURES_BEFORE_SAMPLING = 64;

    /// While strings compress poorly, compression is tried on only one in this many. The number is odd so that both
    /// keys and values get tried, since they alternate.
    private static final int SAMPLE_INTERVAL = 17;

    /// Compression counts as poor if it saves less than 1/16 of the string.
    private static final int MIN_SAVING_DIVISOR = 16;

    /// The maximum length of a 32-bit integer in decimal.
    private static final int MAX_INT_CHARACTERS = 11;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final Lzf lzf = new Lzf();
    private final boolean compressesStrings;
    private byte[] buffer = new byte[64 * 1024];
    private byte[] scratch = new byte[1024];
    private int length;

    /// How many strings in a row have compressed poorly. There is one counter per size range: 32 to 63 bytes, 64 to
    /// 127 bytes, and so on.
    private final long[] failuresInARow = new long[Integer.SIZE];

    RdbOutput(boolean compressesStrings) {
        this.compressesStrings = compressesStrings;
    }

    byte[] buffer() {
        return buffer;
    }

    int size() {
        return length;
    }

    void clear() {
        length = 0;
    }

    /// Returns a reusable scratch array of at least the given size.
    byte[] scratch(int bytes) {
        if (scratch.length < bytes) {
            scratch = new byte[Math.max(bytes, scratch.length * 2)];
        }
        return scratch;
    }

    void oneByte(int value) {
        ensure(1);
        buffer[length++] = (byte) value;
    }

    void fixed8(long value) {
        ensure(8);
        LONG.set(buffer, length, value);
        length += 8;
    }

    void raw(byte[] bytes, int offset, int count) {
        ensure(count);
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    void raw(StoredBytes bytes, int from, int count) {
        ensure(count);
        bytes.copyOut(from, buffer, length, count);
        length += count;
    }

    /// Writes an unsigned number in the shortest RDB length encoding.
    void length(long value) {
        ensure(9);
        if (value < 0) {
            length64(value);
        } else if (value < 1 << 6) {
            buffer[length++] = (byte) value;
        } else if (value < 1 << 14) {
            buffer[length++] = (byte) ((RdbOpcode.LENGTH_14_BITS << 6) | (value >>> 8));
            buffer[length++] = (byte) value;
        } else if (value <= 0xFFFF_FFFFL) {
            buffer[length++] = (byte) RdbOpcode.LENGTH_32_BITS;
            INT.set(buffer, length, Integer.reverseBytes((int) value));
            length += 4;
        } else {
            length64(value);
        }
    }

    private void length64(long value) {
        buffer[length++] = (byte) RdbOpcode.LENGTH_64_BITS;
        LONG.set(buffer, length, Long.reverseBytes(value));
        length += 8;
    }

    /// Writes a string in its shortest encoding: integer, LZF or raw.
    void string(byte[] bytes, int offset, int count) {
        if (!tryEncoded(bytes, offset, count)) {
            length(count);
            raw(bytes, offset, count);
        }
    }

    /// Writes a stored string in its shortest encoding. To copy it only once, this writes the raw encoding first,
    /// and overwrites that if another one is shorter.
    void string(StoredBytes bytes) {
        int start = length;
        int count = bytes.length();
        length(count);
        raw(bytes, 0, count);
        int end = length;
        length = start;
        if (!tryEncoded(buffer, end - count, count)) {
            length = end;
        }
    }

    /// Writes a string as an integer or with LZF, or else returns false. It reads all input before it writes.
    private boolean tryEncoded(byte[] bytes, int offset, int count) {
        if (count <= MAX_INT_CHARACTERS && DecimalText.isLong(bytes, offset, count)) {
            long number = DecimalText.parse(bytes, offset, count);
            if (number == (int) number) {
                int32((int) number);
                return true;
            }
        }
        if (compressesStrings && count >= MIN_COMPRESS_BYTES && tryCompress(bytes, offset, count)) {
            oneByte((RdbOpcode.LENGTH_ENCODED << 6) | RdbOpcode.STRING_LZF);
            length(lzf.length());
            length(count);
            raw(lzf.compressed(), 0, lzf.length());
            return true;
        }
        return false;
    }

    private boolean tryCompress(byte[] bytes, int offset, int count) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(count);
        long failures = failuresInARow[bits];
        boolean isTried = failures < FAILURES_BEFORE_SAMPLING || failures % SAMPLE_INTERVAL == 0;
        boolean isCompressed = isTried && lzf.compress(bytes, offset, count);
        failuresInARow[bits] = isCompressed && lzf.length() <= count - count / MIN_SAVING_DIVISOR ? 0 : failures + 1;
        return isCompressed;
    }

    /// Writes an integer as an RDB string.
    void integerString(long number) {
        if (number == (int) number) {
            int32((int) number);
            return;
        }
        int characters = DecimalText.length(number);
        length(characters);
        ensure(characters);
        length = DecimalText.write(number, buffer, length);
    }

    private void int32(int number) {
        ensure(5);
        if (number == (byte) number) {
            buffer[length++] = (byte) ((RdbOpcode.LENGTH_ENCODED << 6) | RdbOpcode.STRING_INT_8);
            buffer[length++] = (byte) number;
        } else if (number == (short) number) {
            buffer[length++] = (byte) ((RdbOpcode.LENGTH_ENCODED << 6) | RdbOpcode.STRING_INT_16);
            buffer[length++] = (byte) number;
            buffer[length++] = (byte) (number >>> 8);
        } else {
            buffer[length++] = (byte) ((RdbOpcode.LENGTH_ENCODED << 6) | RdbOpcode.STRING_INT_32);
            INT.set(buffer, length, number);
            length += 4;
        }
    }

    private void ensure(int more) {
        if (buffer.length - length < more) {
            long wanted = Math.max((long) length + more, buffer.length * 2L);
            buffer = Arrays.copyOf(buffer, (int) Math.min(wanted, Integer.MAX_VALUE - 8L));
        }
    }
}
