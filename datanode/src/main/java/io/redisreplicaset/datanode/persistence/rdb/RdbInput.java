package io.redisreplicaset.datanode.persistence.rdb;

import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_14_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_32_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_64_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_6_BITS;
import static io.redisreplicaset.datanode.persistence.rdb.RdbOpcode.LENGTH_ENCODED;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Tokens out of bytes that arrive in pieces.
///
/// A token that is not whole yet is left where it is and tried again when more has come. That is a handful of
/// bytes, since the content of a string is taken as it comes: a value of any size, in pieces of any size, costs
/// time in proportion to its length. Memory is asked for only as bytes arrive, whatever length a peer claims, and
/// a snapshot of any number of keys leaves no garbage behind.
final class RdbInput {
    /// What is read as one.
    enum Token {
        /// An unsigned byte.
        BYTE,
        /// Four bytes, the lowest first, signed.
        FIXED_4,
        /// Eight bytes, the lowest first.
        FIXED_8,
        /// A number of one to nine bytes that says by its first bits how many.
        LENGTH,
        /// Bytes after their length, or a whole number, or packed bytes.
        STRING,
        /// The same, but one of more than [#LONG_BYTES] comes in parts: as many tokens as it takes to
        /// [#isLastPart].
        STRING_OR_PART,
        /// No token: there is nothing more to read.
        END
    }

    /// Longer strings may be had in parts.
    static final int LONG_BYTES = 32 * 1024;

    /// Arrays of the JVM are not longer than this.
    private static final int MAX_STRING_BYTES = Integer.MAX_VALUE - 64;

    /// What strings are gathered in is not kept where it is larger.
    private static final int KEPT_BYTES = 64 * 1024;

    /// The most that is left unread when more is fed: a piece of a packed string.
    private static final int MOST_LEFT_BYTES = LzfUnpacking.MAX_PIECE_BYTES;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final Crc64 checksum = new Crc64();

    /// No string is read that is longer.
    private final long mostStringBytes;

    /// What was fed and is not read yet stands here, from `at` to `end`.
    private byte[] window = new byte[0];

    private int at;
    private int end;

    /// Offset, from the start of the snapshot, of `window[0]`.
    private long windowOffset;

    /// What of the window is in the checksum.
    private int summedTo;

    private final LzfUnpacking unpacking = new LzfUnpacking();
    private final RdbString string = new RdbString();
    private byte[] gathered = new byte[0];
    private int gatheredLength;

    // The string that is being read.
    private boolean isInString;
    private boolean isPacked;
    private int bytesLeft;
    private int stringLength;
    private int partsLength;
    private long stringOffset;

    private long number;

    RdbInput() {
        this(MAX_STRING_BYTES);
    }

    /// @param mostStringBytes a longer string is refused: a few packed bytes can be more than the heap holds
    RdbInput(long mostStringBytes) {
        this.mostStringBytes = mostStringBytes;
    }

    /// Takes the next bytes. Their array is the caller's again when this returns.
    void feed(byte[] bytes, int offset, int length) {
        sum();
        int left = end - at;
        windowOffset = offset();
        byte[] room = window.length - left < length ? new byte[left + length + MOST_LEFT_BYTES] : window;
        System.arraycopy(window, at, room, 0, left);
        System.arraycopy(bytes, offset, room, left, length);
        window = room;
        at = 0;
        end = left + length;
        summedTo = 0;
    }

    /// Offset, from the start of the snapshot, of the next byte.
    long offset() {
        return windowOffset + at;
    }

    /// The bytes that were fed and not read, as an array of their own.
    byte[] unread() {
        return Arrays.copyOfRange(window, at, end);
    }

    /// The checksum of all that was read.
    long checksum() {
        sum();
        return checksum.value();
    }

    private void sum() {
        checksum.update(window, summedTo, at - summedTo);
        summedTo = at;
    }

    /// Reads a token, if it is whole.
    ///
    /// @return whether it was; then [#number] or [#string] has it
    boolean read(Token token) throws RdbFormatException {
        return switch (token) {
            case BYTE -> readFixed(1);
            case FIXED_4 -> readFixed(4);
            case FIXED_8 -> readFixed(8);
            case LENGTH -> readLength();
            case STRING -> readString();
            case STRING_OR_PART -> readStringOrPart();
            case END -> throw new IllegalStateException("read behind the end of a record");
        };
    }

    /// The number that was read last. A length of 2^63 or more shows as a negative one.
    long number() {
        return number;
    }

    /// The string that was read last, or a part of it. It holds until the next one is read, or more is fed.
    RdbString string() {
        return string;
    }

    /// Bytes of the whole string that was read last, or of which a part was.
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

    /// Bytes that are always there in this number, as the magic at the start.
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

    /// Bytes of the length that begins at `from`; more than there are where even that is not known yet.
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

    /// Reads what stands before a string's content, or a string that is a number whole.
    private boolean beginString() throws RdbFormatException {
        if (at >= end) {
            return false;
        }
        int first = window[at] & 0xff;
        if (first >>> 6 == LENGTH_ENCODED) {
            return switch (first & 0x3f) {
                case RdbOpcode.STRING_INT_8 -> readWhole(1);
                case RdbOpcode.STRING_INT_16 -> readWhole(2);
                case RdbOpcode.STRING_INT_32 -> readWhole(4);
                case RdbOpcode.STRING_LZF -> beginPacked();
                default -> throw new RdbFormatException(offset(), "a string", hex(first));
            };
        }
        stringOffset = offset();
        if (!readLength()) {
            return false;
        }
        isPacked = false;
        begin(number, number);
        return true;
    }

    private boolean readWhole(int bytes) {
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

    private boolean beginPacked() throws RdbFormatException {
        int packedAt = at + 1;
        int packedSize = lengthSize(packedAt);
        if (packedSize > end - packedAt) {
            return false;
        }
        int unpackedAt = packedAt + packedSize;
        int unpackedSize = lengthSize(unpackedAt);
        if (unpackedSize > end - unpackedAt) {
            return false;
        }
        long packed = lengthAt(packedAt);
        long unpacked = lengthAt(unpackedAt);
        stringOffset = offset();
        at = unpackedAt + unpackedSize;
        isPacked = true;
        unpacking.begin();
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
        long most = isPacked ? Math.min(MAX_STRING_BYTES, bytes * LzfUnpacking.MAX_GROWTH) : bytes;
        // A claim that no packed bytes can keep must not cost memory.
        if (length < 0 || length > most) {
            throw new RdbFormatException(
                    stringOffset,
                    "at most " + most + " bytes out of " + bytes + " packed ones",
                    Long.toUnsignedString(length));
        }
        if (length > mostStringBytes) {
            throw new RdbFormatException(
                    stringOffset, "a string of at most " + mostStringBytes + " bytes", length + " bytes");
        }
        isInString = true;
        bytesLeft = (int) bytes;
        stringLength = (int) length;
        partsLength = 0;
        gatheredLength = 0;
        if (gathered.length > KEPT_BYTES) {
            gathered = new byte[0];
        }
    }

    /// Reads what there is of a string's content.
    ///
    /// @return whether that was anything
    private boolean readPart() throws RdbFormatException {
        int available = Math.min(bytesLeft, end - at);
        if (isPacked) {
            int next = unpacking.unpack(window, at, at + available);
            requirePacked(next >= 0);
            bytesLeft -= next - at;
            at = next;
            string.of(unpacking.bytes(), unpacking.start(), unpacking.length());
        } else {
            string.of(window, at, available);
            bytesLeft -= available;
            at += available;
        }
        partsLength += string.length();
        requirePacked(partsLength <= stringLength && (bytesLeft > 0 || partsLength == stringLength));
        isInString = bytesLeft > 0;
        boolean isStuck = isInString && string.length() == 0;
        requirePacked(!isStuck || available < bytesLeft || !isPacked);
        return !isStuck;
    }

    private void requirePacked(boolean isRight) throws RdbFormatException {
        if (!isRight) {
            throw new RdbFormatException(
                    stringOffset, "packed bytes that unpack to " + stringLength, "bytes that do not");
        }
    }

    /// Reads a string whole. One that is there as a whole stays where it is; otherwise its parts are gathered.
    private boolean gather() throws RdbFormatException {
        while (readPart()) {
            if (!isInString && gatheredLength == 0) {
                return true;
            }
            add(string);
            if (!isInString) {
                string.of(gathered, 0, gatheredLength);
                return true;
            }
        }
        return false;
    }

    private void add(RdbString part) {
        int wanted = gatheredLength + part.length();
        if (gathered.length < wanted) {
            gathered = Arrays.copyOf(gathered, (int) Math.min(Math.max(gathered.length * 2L, wanted), stringLength));
        }
        System.arraycopy(part.array(), part.offset(), gathered, gatheredLength, part.length());
        gatheredLength = wanted;
    }

    static String hex(int unsignedByte) {
        return String.format("0x%02x", unsignedByte);
    }
}
