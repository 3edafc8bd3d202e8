package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One request, whose arguments are slices of the query buffer.
///
/// The slices are valid only until the connection's next read; call [#detach] to keep a request. The object is reused,
/// so that the hot path allocates nothing here.
///
/// A large argument can be [off the heap][#offHeap], and then has no [#offset]. Only commands that declare support for
/// that see such a request; the others get a copy from [#onHeap]. A script's large arguments [move to
/// arrays][#moveToArrays] instead, and have no offset either.
public final class Request {
    /// An argument is truncated to this length when it is converted to a String. This bounds heap usage: a String
    /// can be twice as large as its bytes, and is copied again into error messages.
    public static final int MAX_TEXT_BYTES = 64 * 1024;

    /// The heap of an argument's offset and length.
    public static final int INDEX_BYTES = 2 * Integer.BYTES;

    private static final byte[] NOTHING = {};

    private byte[] buffer = NOTHING;
    private int count;
    private int[] offsets;
    private int[] lengths;
    private long argumentBytes;
    private int rawOffset;
    private int rawLength;
    private boolean isCanonical;
    private boolean hasOffHeap;

    /// Whether the buffer holds only this request, and is never reused.
    private boolean ownsBuffer;

    private List<OffHeapArgument> offHeap = List.of();

    public Request() {
        this(8);
    }

    private Request(int capacity) {
        offsets = new int[capacity];
        lengths = new int[capacity];
    }

    /// Creates a request from a copy of the arguments.
    public static Request of(byte[]... arguments) {
        Request request = new Request();
        request.copyOf(Arrays.asList(arguments));
        return request;
    }

    /// Creates a request from strings, encoded as UTF-8.
    public static Request of(String... arguments) {
        byte[][] bytes = new byte[arguments.length][];
        for (int i = 0; i < arguments.length; i++) {
            bytes[i] = arguments[i].getBytes(StandardCharsets.UTF_8);
        }
        return of(bytes);
    }

    void copyOf(List<byte[]> arguments) {
        int total = 0;
        for (byte[] argument : arguments) {
            total += argument.length;
        }
        begin(new byte[total]);
        int at = 0;
        for (byte[] argument : arguments) {
            System.arraycopy(argument, 0, buffer, at, argument.length);
            add(at, argument.length);
            at += argument.length;
        }
    }

    void begin(byte[] source) {
        buffer = source;
        ownsBuffer = false;
        count = 0;
        rawLength = 0;
        argumentBytes = 0;
        isCanonical = false;
        forgetOffHeap();
    }

    /// The list may refer to large arrays.
    private void forgetOffHeap() {
        if (hasOffHeap) {
            hasOffHeap = false;
            offHeap = List.of();
        }
    }

    void add(int offset, int length) {
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, count * 2);
            lengths = Arrays.copyOf(lengths, count * 2);
        }
        offsets[count] = offset;
        lengths[count++] = length;
        argumentBytes += length;
    }

    /// Uses a parser's arrays as the arguments, until its next request. `start` is added to the offsets in place.
    void borrow(int[] parsedOffsets, int[] parsedLengths, int parsedCount, int start) {
        offsets = parsedOffsets;
        lengths = parsedLengths;
        count = parsedCount;
        for (int i = 0; i < parsedCount; i++) {
            parsedOffsets[i] += start;
            argumentBytes += parsedLengths[i];
        }
    }

    /// Records where the request's raw bytes are in the buffer. `large` lists the arguments that are stored off-heap.
    void locate(int offset, int length, boolean canonical, List<OffHeapArgument> large) {
        rawOffset = offset;
        rawLength = length;
        isCanonical = canonical;
        hasOffHeap = !large.isEmpty();
        if (hasOffHeap) {
            offHeap = large;
        }
    }

    /// Drops the buffer reference and any oversized arrays left by a huge request.
    void trim(int keptArguments) {
        if (offsets.length > keptArguments) {
            offsets = new int[8];
            lengths = new int[8];
        }
        buffer = NOTHING;
        ownsBuffer = false;
        count = 0;
        argumentBytes = 0;
        forgetOffHeap();
    }

    /// Number of arguments, the command's name included.
    public int count() {
        return count;
    }

    public byte[] buffer() {
        return buffer;
    }

    public int offset(int index) {
        if (findOffHeap(index) != null) {
            throw new IllegalStateException("argument " + index + " is off the heap");
        }
        return offsets[index];
    }

    public int length(int index) {
        return lengths[index];
    }

    /// Where the request's raw RESP bytes start in the buffer. They are usable only if `rawLength` is not 0, which
    /// requires a well-formed RESP array with no off-heap arguments.
    public int rawOffset() {
        return rawOffset;
    }

    public int rawLength() {
        return isCanonical && !hasOffHeap ? rawLength : 0;
    }

    /// Whether the request arrived as a RESP array whose lines all end with CRLF.
    public boolean isCanonical() {
        return isCanonical;
    }

    /// A copy of one argument.
    public byte[] bytes(int index) {
        return prefix(index, lengths[index]);
    }

    /// A copy of the first bytes of an argument.
    public byte[] prefix(int index, int length) {
        OffHeapArgument large = findOffHeap(index);
        if (large == null) {
            return Arrays.copyOfRange(buffer, offsets[index], offsets[index] + length);
        }
        byte[] copy = new byte[length];
        large.view().get(copy);
        return copy;
    }

    /// Like [#bytes], but returns an argument's [own array][#moveToArrays] if it has one. It must not be modified.
    public byte[] array(int index) {
        OffHeapArgument large = findOffHeap(index);
        byte[] moved = large == null ? null : large.moved();
        return moved == null ? bytes(index) : moved;
    }

    /// Returns a zero-copy view of an argument, on or off the heap.
    public ByteBuffer view(int index) {
        OffHeapArgument large = findOffHeap(index);
        return large == null ? ByteBuffer.wrap(buffer).slice(offsets[index], lengths[index]) : large.view();
    }

    public boolean hasOffHeap() {
        return hasOffHeap;
    }

    /// The index of the first argument that has no [#offset]; [#count] if all have one.
    public int firstLargeIndex() {
        return hasOffHeap ? offHeap.getFirst().index() : count;
    }

    private List<OffHeapArgument> offHeapArguments() {
        return hasOffHeap ? offHeap : List.of();
    }

    private @Nullable OffHeapArgument findOffHeap(int index) {
        if (hasOffHeap && lengths[index] >= SharedBytes.MIN_BYTES) {
            for (OffHeapArgument argument : offHeap) {
                if (argument.index() == index) {
                    return argument;
                }
            }
        }
        return null;
    }

    /// Returns a large argument that has its own off-heap memory; null for one on the heap.
    public @Nullable SharedBytes offHeap(int index) {
        OffHeapArgument argument = findOffHeap(index);
        return argument == null || argument.moved() != null ? null : argument.bytes();
    }

    /// Writes an argument as a bulk string, wherever it is.
    public void writeArgument(int index, RespWriter out) {
        OffHeapArgument large = findOffHeap(index);
        if (large == null) {
            out.bulk(buffer, offsets[index], lengths[index]);
        } else if (large.moved() == null) {
            out.bulk(large.bytes());
        } else {
            out.bulk(array(index));
        }
    }

    /// Whether an argument was discarded for lack of memory. Such a request can only be refused.
    public boolean isTruncated() {
        return hasOffHeap && offHeap.getLast().isDiscarded();
    }

    /// The length of the RESP array as it arrived.
    public long wireLength() {
        long length = rawLength;
        for (OffHeapArgument argument : offHeapArguments()) {
            length += argument.length() - argument.prefixLength();
        }
        return length;
    }

    /// Writes the request exactly as the client sent it. Do not call this on a copy made by [detach][#detach],
    /// which lacks the RESP framing.
    public void writeWireBytes(ByteSink sink) {
        int written = rawOffset;
        for (OffHeapArgument argument : offHeapArguments()) {
            int gap = offsets[argument.index()] + argument.prefixLength();
            sink.append(buffer, written, gap - written);
            argument.writeSuffix(sink);
            written = gap;
        }
        sink.append(buffer, written, rawOffset + rawLength - written);
    }

    /// Returns a copy of the request with all arguments on the Java heap. Do not call this on a copy made by
    /// [detach][#detach], which lacks the RESP framing.
    public Request onHeap() {
        byte[] copy = new byte[Math.toIntExact(wireLength())];
        writeWireBytes(ByteBuffer.wrap(copy)::put);
        Request result = new Request(count);
        result.begin(copy);
        int shift = -rawOffset;
        for (int i = 0; i < count; i++) {
            result.add(offsets[i] + shift, lengths[i]);
            shift += lengths[i] - bufferedLength(i);
        }
        result.locate(0, copy.length, isCanonical, List.of());
        return result;
    }

    /// Turns this request into its [#onHeap] copy, and frees its off-heap arguments at once. It must come straight from
    /// a parser.
    public void moveToHeap() {
        Request copy = onHeap();
        release();
        offHeap.replaceAll(OffHeapArgument::withoutContent); // the parser shares this list
        buffer = copy.buffer;
        ownsBuffer = true;
        offsets = copy.offsets;
        lengths = copy.lengths;
        locate(0, copy.rawLength, isCanonical, List.of());
    }

    /// Moves each off-heap argument to an array of its own, which a Lua string can use without a further copy. The
    /// request must come straight from a parser.
    public void moveToArrays() {
        offHeap.replaceAll(OffHeapArgument::movedToArray); // the parser shares this list
    }

    private long movedBytes() {
        long total = 0;
        for (OffHeapArgument argument : offHeapArguments()) {
            total += argument.moved() == null ? 0 : argument.length();
        }
        return total;
    }

    private int bufferedLength(int index) {
        OffHeapArgument argument = findOffHeap(index);
        return argument == null ? lengths[index] : argument.prefixLength();
    }

    /// Keeps the off-heap arguments until a matching [#release].
    public void retain() {
        offHeapArguments().forEach(OffHeapArgument::retain);
    }

    public void release() {
        offHeapArguments().forEach(OffHeapArgument::release);
    }

    /// Decodes an argument as UTF-8, truncated to [#MAX_TEXT_BYTES]. Invalid bytes are replaced, so use it for names
    /// and messages, never for data.
    public String text(int index) {
        return new String(buffer, offsets[index], Math.min(lengths[index], MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    }

    /// Like [#text], but keeps invalid bytes, which a setting such as a password may have.
    public String losslessText(int index) {
        return LosslessUtf8.decode(buffer, offsets[index], Math.min(lengths[index], MAX_TEXT_BYTES));
    }

    /// Whether an argument equals the word, ignoring case.
    ///
    /// @param lowerCaseWord lower-case ASCII
    public boolean is(int index, String lowerCaseWord) {
        int length = lengths[index];
        if (length != lowerCaseWord.length()) {
            return false;
        }
        int from = offsets[index];
        for (int i = 0; i < length; i++) {
            byte b = buffer[from + i];
            if (lower(b) != lowerCaseWord.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public boolean isLong(int index) {
        return DecimalText.isLong(buffer, offsets[index], lengths[index]);
    }

    public long asLong(int index) {
        return DecimalText.parse(buffer, offsets[index], lengths[index]);
    }

    /// Returns a copy that stays valid when the query buffer is reused. Large off-heap arguments are shared instead
    /// of copied, so the caller must [#release] the copy.
    public Request detach() {
        Request copy = new Request(count);
        copy.begin(ownsBuffer ? buffer : new byte[Math.toIntExact(bufferedBytes())]);
        copy.ownsBuffer = true;
        int at = 0;
        for (int i = 0; i < count; i++) {
            if (!ownsBuffer) {
                System.arraycopy(buffer, offsets[i], copy.buffer, at, bufferedLength(i));
            }
            copy.add(ownsBuffer ? offsets[i] : at, lengths[i]);
            at += bufferedLength(i);
        }
        copy.locate(0, 0, false, offHeapArguments());
        copy.retain();
        return copy;
    }

    /// The part of [#heapBytes] that [#detach] shares instead of copying.
    public long sharedHeapBytes() {
        return ownsBuffer ? heapBytes() : movedBytes();
    }

    /// Bytes that the arguments take on the heap.
    public long heapBytes() {
        return hasOffHeap ? bufferedBytes() + movedBytes() : argumentBytes;
    }

    private long bufferedBytes() {
        long total = 0;
        for (int i = 0; i < count; i++) {
            total += bufferedLength(i);
        }
        return total;
    }

    /// The total length of all arguments, used to enforce limits.
    public long argumentBytes() {
        return argumentBytes;
    }

    static byte lower(byte b) {
        return b >= 'A' && b <= 'Z' ? (byte) (b + 32) : b;
    }
}
