package io.redisreplicaset.datanode.persistence.rdb;

import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_14_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_32_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_64_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_6_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_ENCODED;

import io.redisreplicaset.datanode.value.extended.FieldSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.LongConsumer;

/// Splits RDB data into numbers and strings (tokens) as it arrives in chunks.
///
/// An incomplete token is parsed again when more input arrives. Parsing still takes linear time, because string
/// contents are consumed at once and never reread.
///
/// Memory is allocated only for bytes actually received, so a false length cannot exhaust it. No Java objects are
/// allocated per key.
final class RdbInput {
    /// The kinds of token that a parser can request.
    enum Token {
        /// An unsigned byte.
        BYTE,
        /// A signed little-endian 32-bit integer.
        FIXED_4,
        /// A little-endian 64-bit integer.
        FIXED_8,
        /// An RDB length: 1 to 9 bytes, whose first bits give the size.
        LENGTH,
        /// An RDB string: length-prefixed, integer-encoded or LZF-compressed.
        STRING,
        /// An RDB string that is returned in chunks if it exceeds [#LONG_BYTES]. Request it again until [#isLastPart].
        STRING_OR_PART,
        /// No token: there is nothing more to read.
        END
    }

    /// Strings longer than this can be read in chunks.
    static final int LONG_BYTES = 32 * 1024;

    /// Bounded by the JVM's maximum array length.
    private static final int MAX_STRING_BYTES = FieldSink.MAX_STRING_BYTES;

    /// The buffer that joins a string's chunks is reused up to this size. A larger one is released.
    private static final int KEPT_BYTES = 64 * 1024;

    /// The array of a long string grows by this factor, so that its last growth needs little more heap than the string.
    /// It is not allocated at once, because a damaged file may declare any length.
    private static final int GROWTH_FACTOR = 32;

    /// The most bytes that can be left unparsed at the end of an input chunk. The worst case is an incomplete LZF
    /// instruction.
    private static final int MAX_LEFT_BYTES = LzfDecompressor.MAX_INSTRUCTION_BYTES;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final Crc64 checksum = new Crc64();

    /// Longer strings are rejected.
    private final long maxStringBytes;
    private final LongConsumer reserveHeap;

    /// The input buffer. Unread bytes are between `at` and `end`.
    private byte[] window = new byte[0];

    private int at;
    private int end;

    /// Offset, from the start of the snapshot, of `window[0]`.
    private long windowOffset;

    /// The index in the input buffer up to which the RDB checksum has been computed.
    private int summedTo;

    private final LzfDecompressor decompressor = new LzfDecompressor();
    private final RdbString string = new RdbString();
    private byte[] gathered = new byte[0];
    private int gatheredLength;

    // Whether a string has been partly read. The following fields describe that string.
    private boolean isInString;
    private boolean isCompressed;
    private int bytesLeft;
    private int stringLength;
    private int partsLength;
    private long stringOffset;

    private long number;

    RdbInput() {
        this(_ -> {});
    }

    /// @param reserveHeap gets the size of each large array before its allocation, and may throw
    RdbInput(LongConsumer reserveHeap) {
        this(MAX_STRING_BYTES, reserveHeap);
    }

    /// @param maxStringBytes longer strings are rejected, because small compressed input could exhaust the heap
    RdbInput(long maxStringBytes, LongConsumer reserveHeap) {
        this.reserveHeap = reserveHeap;
        this.maxStringBytes = maxStringBytes;
    }

    /// Appends a copy of the bytes to the input, so the caller may reuse the array.
    void feed(byte[] bytes, int offset, int length) {
        sum();
        int left = end - at;
        windowOffset = offset();
        byte[] nextWindow = window.length - left < length ? new byte[left + length + MAX_LEFT_BYTES] : window;
        System.arraycopy(window, at, nextWindow, 0, left);
        System.arraycopy(bytes, offset, nextWindow, left, length);
        window = nextWindow;
        at = 0;
        end = left + length;
        summedTo = 0;
    }

    /// Offset, from the start of the snapshot, of the next byte.
    long offset() {
        return windowOffset + at;
    }

    /// The checksum of all bytes read so far.
    long checksum() {
        sum();
        return checksum.value();
    }

    private void sum() {
        checksum.update(window, summedTo, at - summedTo);
        summedTo = at;
    }

    /// Reads a token if all its bytes have arrived.
    ///
    /// @return whether it was read; if so, [#number] or [#string] returns it
    boolean read(Token token) throws RdbFormatException {
        return switch (token) {
            case BYTE -> readFixed(1);
            case FIXED_4 -> readFixed(4);
            case FIXED_8 -> readFixed(8);
            case LENGTH -> readLength();
            case STRING -> readString();
            case STRING_OR_PART -> readStringOrPart();
            case END -> throw new IllegalStateException("read past the end of a record");
        };
    }

    /// The number that was read last. A length of 2^63 or more shows as a negative one.
    long number() {
        return number;
    }

    /// The last string or chunk read. Valid until the next one is read or more input is fed.
    RdbString string() {
        return string;
    }

    /// The total length in bytes of the last string, even if only a chunk of it was read.
    int stringLength() {
        return stringLength;
    }

    /// Whether the string that was read last is complete.
    boolean isLastPart() {
        return !isInString;
    }

    private boolean readFixed(int bytes) {
        if (end - at < bytes) {
            return false;
        }
        number = switch (bytes) {
            case 1 -> window[at] & 0xff;
            case 4 -> (int) INT.get(window, at);
            default -> (long) LONG.get(window, at);
        };
        at += bytes;
        return true;
    }

    /// Reads a fixed-size field such as the magic. Returns an empty array if it has not fully arrived.
    byte[] readRaw(int bytes) {
        if (end - at < bytes) {
            return new byte[0];
        }
        at += bytes;
        return Arrays.copyOfRange(window, at - bytes, at);
    }

    private boolean readLength() throws RdbFormatException {
        int size = lengthSize(at);
        if (size > end - at) {
            return false;
        }
        number = lengthAt(at);
        at += size;
        return true;
    }

    /// Returns the size of the encoded length at `from`, or `Integer.MAX_VALUE` if its first byte has not arrived.
    private int lengthSize(int from) {
        if (from >= end) {
            return Integer.MAX_VALUE;
        }
        int first = window[from] & 0xff;
        return switch (first >>> 6) {
            case LENGTH_6_BITS -> 1;
            case LENGTH_14_BITS -> 2;
            default -> first == LENGTH_64_BITS ? 9 : (first == LENGTH_32_BITS ? 5 : 1);
        };
    }

    private long lengthAt(int from) throws RdbFormatException {
        int first = window[from] & 0xff;
        return switch (first >>> 6) {
            case LENGTH_6_BITS -> first;
            case LENGTH_14_BITS -> ((first & 0x3f) << 8) | (window[from + 1] & 0xff);
            default ->
                switch (first) {
                    case LENGTH_32_BITS ->
                        Integer.toUnsignedLong(Integer.reverseBytes((int) INT.get(window, from + 1)));
                    case LENGTH_64_BITS -> Long.reverseBytes((long) LONG.get(window, from + 1));
                    default -> throw new RdbFormatException(windowOffset + from, "a length", hex(first));
                };
        };
    }

    private boolean readString() throws RdbFormatException {
        return (isInString || beginString()) && (!isInString || gather());
    }

    private boolean readStringOrPart() throws RdbFormatException {
        if (!isInString && !beginString()) {
            return false;
        }
        return !isInString || (stringLength <= LONG_BYTES ? gather() : readPart());
    }

    /// Reads a string's header, or all of an integer-encoded string.
    private boolean beginString() throws RdbFormatException {
        if (at >= end) {
            return false;
        }
        int first = window[at] & 0xff;
        if (first >>> 6 == LENGTH_ENCODED) {
            return switch (first & 0x3f) {
                case RdbOpcode.STRING_INT_8 -> readInteger(1);
                case RdbOpcode.STRING_INT_16 -> readInteger(2);
                case RdbOpcode.STRING_INT_32 -> readInteger(4);
                case RdbOpcode.STRING_LZF -> beginCompressed();
                default -> throw new RdbFormatException(offset(), "a string", hex(first));
            };
        }
        stringOffset = offset();
        if (!readLength()) {
            return false;
        }
        isCompressed = false;
        begin(number, number);
        return true;
    }

    private boolean readInteger(int bytes) {
        if (end - at < 1 + bytes) {
            return false;
        }
        string.of(
                switch (bytes) {
                    case 1 -> window[at + 1];
                    case 2 -> (short) ((window[at + 1] & 0xff) | (window[at + 2] << 8));
                    default -> (int) INT.get(window, at + 1);
                });
        at += 1 + bytes;
        stringLength = string.length();
        return true;
    }

    private boolean beginCompressed() throws RdbFormatException {
        int compressedAt = at + 1;
        int compressedSize = lengthSize(compressedAt);
        if (compressedSize > end - compressedAt) {
            return false;
        }
        int unpackedAt = compressedAt + compressedSize;
        int unpackedSize = lengthSize(unpackedAt);
        if (unpackedSize > end - unpackedAt) {
            return false;
        }
        long packed = lengthAt(compressedAt);
        long unpacked = lengthAt(unpackedAt);
        stringOffset = offset();
        at = unpackedAt + unpackedSize;
        isCompressed = true;
        decompressor.begin();
        begin(packed, unpacked);
        return true;
    }

    private void begin(long bytes, long length) throws RdbFormatException {
        if (bytes < 0 || bytes > MAX_STRING_BYTES) {
            throw new RdbFormatException(
                    stringOffset,
                    "a string of at most " + MAX_STRING_BYTES + " bytes",
                    Long.toUnsignedString(bytes) + " bytes");
        }
        long max = isCompressed ? Math.min(MAX_STRING_BYTES, bytes * LzfDecompressor.MAX_GROWTH) : bytes;
        // Reject a declared length that the compressed bytes cannot expand to, before allocating for it.
        if (length < 0 || length > max) {
            throw new RdbFormatException(
                    stringOffset,
                    "at most " + max + " bytes out of " + bytes + " compressed bytes",
                    Long.toUnsignedString(length));
        }
        if (length > maxStringBytes) {
            throw new RdbFormatException(
                    stringOffset, "a string of at most " + maxStringBytes + " bytes", length + " bytes");
        }
        isInString = true;
        bytesLeft = (int) bytes;
        stringLength = (int) length;
        partsLength = 0;
        gatheredLength = 0;
    }

    /// Reads the available part of a string's content.
    ///
    /// @return whether it made progress
    private boolean readPart() throws RdbFormatException {
        int available = Math.min(bytesLeft, end - at);
        if (isCompressed) {
            int next = decompressor.decompress(window, at, at + available);
            requireValidLzf(next >= 0);
            bytesLeft -= next - at;
            at = next;
            string.of(decompressor.bytes(), decompressor.start(), decompressor.length());
        } else {
            string.of(window, at, available);
            bytesLeft -= available;
            at += available;
        }
        partsLength += string.length();
        requireValidLzf(partsLength <= stringLength && (bytesLeft > 0 || partsLength == stringLength));
        isInString = bytesLeft > 0;
        boolean isStuck = isInString && string.length() == 0;
        requireValidLzf(!isStuck || available < bytesLeft || !isCompressed);
        return !isStuck;
    }

    private void requireValidLzf(boolean isRight) throws RdbFormatException {
        if (!isRight) {
            throw new RdbFormatException(
                    stringOffset, "LZF data that decompresses to " + stringLength + " bytes", "corrupt data");
        }
    }

    /// Reads a complete string: in place if it is available in one chunk, otherwise by concatenating its chunks.
    private boolean gather() throws RdbFormatException {
        while (readPart()) {
            if (!isInString && gatheredLength == 0) {
                return true;
            }
            add(string);
            if (!isInString) {
                string.of(gathered, 0, gatheredLength);
                if (gatheredLength > KEPT_BYTES) {
                    string.ownsArray();
                    gathered = new byte[0];
                }
                return true;
            }
        }
        return false;
    }

    private void add(RdbString part) {
        int wanted = gatheredLength + part.length();
        if (gathered.length < wanted) {
            int capacity = capacityFor(wanted);
            if (capacity > KEPT_BYTES) {
                reserveHeap.accept(capacity);
            }
            gathered = Arrays.copyOf(gathered, capacity);
        }
        System.arraycopy(part.array(), part.offset(), gathered, gatheredLength, part.length());
        gatheredLength = wanted;
    }

    private int capacityFor(int wanted) {
        int capacity = stringLength;
        while (capacity > KEPT_BYTES && capacity / GROWTH_FACTOR >= wanted) {
            capacity /= GROWTH_FACTOR;
        }
        return capacity;
    }

    static String hex(int unsignedByte) {
        return String.format("0x%02x", unsignedByte);
    }
}
