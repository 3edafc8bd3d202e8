package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.util.Arrays;
import java.util.List;

/// An incremental, zero-copy parser of client requests.
///
/// One per connection. The caller passes the unread bytes. If they end inside a request, the parser saves its position
/// (relative to the request's first byte), so that a huge request arriving in small chunks is parsed only once.
///
/// A parser with a [SharedBytes.Source] keeps large arguments out of the caller's buffer. That caller offers all new
/// bytes to [#divert] first, and calls [#reset] when the connection ends.
public final class RequestParser {
    /// Large arguments are stored off-heap only from this index on. The first two, which are the command name and
    /// usually a key or subcommand, always stay in the query buffer.
    private static final int FIRST_OFF_HEAP_INDEX = 2;

    /// The length of an empty argument on the wire.
    private static final int MIN_ARGUMENT_BYTES = 6;

    /// The argument array capacity retained while idle, on each of thousands of connections.
    private static final int IDLE_ARGUMENTS = 16;

    private final Request request = new Request();

    private long maxBulkBytes = 512L * 1024 * 1024;
    private boolean isAuthenticated = true;

    /// The position at which parsing resumes, relative to the request's first byte.
    private int position;

    private int argumentsMissing;
    private int bulkLength = -1;
    private boolean isInArray;

    /// Whether every line of the request so far ended with CRLF. Like Redis, this parser tolerates other line
    /// endings. Such a request is re-encoded before it is forwarded, because the receiver may be stricter.
    private boolean isCanonical;

    private int consumed;

    private final OffHeapReceiver offHeap;
    private final int minOffHeapBytes;

    /// How many bytes of the current argument bypass the query buffer. Large arguments are read directly into
    /// off-heap memory.
    private int divertedLength;

    public RequestParser() {
        this.offHeap = new OffHeapReceiver(_ -> null);
        this.minOffHeapBytes = Integer.MAX_VALUE;
    }

    public RequestParser(SharedBytes.Source largeArguments) {
        this.offHeap = new OffHeapReceiver(largeArguments);
        this.minOffHeapBytes = SharedBytes.MIN_BYTES;
    }

    /// Whether the next bytes belong to an off-heap argument.
    public boolean isDiverting() {
        return offHeap.missingBytes() > 0;
    }

    /// Takes the leading bytes that belong to an off-heap argument. The caller appends the rest to its buffer.
    ///
    /// @return how many it took
    public int divert(byte[] bytes, int from, int to) {
        return offHeap.receive(bytes, from, to);
    }

    /// Whether bytes of the current request have bypassed the caller's buffer, so that it cannot be parsed again.
    public boolean hasDiverted() {
        return !offHeap.arguments().isEmpty();
    }

    /// Memory allocated for the off-heap arguments of the current request.
    public long offHeapBytes() {
        return offHeap.allocatedBytes();
    }

    /// The part of [#offHeapBytes] that has not arrived.
    public int unfilledOffHeapBytes() {
        return offHeap.unfilledBytes();
    }

    private int receivedLength(OffHeapArgument argument) {
        return argument.length() - (argument.index() == relativeCount ? offHeap.missingBytes() : 0);
    }

    /// Writes the unparsed input `buffer[0, to)` as the client sent it, reinserting argument bytes that were stored
    /// off-heap.
    ///
    /// @return false if some of those bytes were discarded for lack of memory
    public boolean writeUnparsed(byte[] buffer, int to, ByteSink sink) {
        int written = 0;
        for (OffHeapArgument argument : isInArray ? offHeap.arguments() : List.<OffHeapArgument>of()) {
            if (argument.content() == null) {
                return false;
            }
            int start = argument.index() == relativeCount ? position : relativeOffsets[argument.index()];
            sink.append(buffer, written, start - written);
            sink.append(argument.bytes().slice(0, receivedLength(argument)));
            written = start + argument.prefixLength();
        }
        sink.append(buffer, written, to - written);
        return true;
    }

    /// Sets the maximum bulk string length, and whether the client is exempt from the limits for unauthenticated
    /// clients.
    public void limits(long bulkBytes, boolean authenticated) {
        this.maxBulkBytes = bulkBytes;
        this.isAuthenticated = authenticated;
    }

    /// The request that the last successful [#parse] found. Its count is 0 for an empty line.
    public Request request() {
        return request;
    }

    /// The number of buffer bytes that the last parsed request occupied.
    public int consumed() {
        return consumed;
    }

    /// The number of bytes parsed of an incomplete request: its complete arguments and the next length header.
    public int parsedBytes() {
        return position;
    }

    /// The number of complete arguments in an incomplete request.
    public int parsedArguments() {
        return isInArray ? relativeCount : 0;
    }

    /// The command name of the incomplete request at `from`, which must have [#parsedArguments].
    public byte[] parsedName(byte[] buffer, int from) {
        int start = from + relativeOffsets[0];
        return Arrays.copyOfRange(buffer, start, start + relativeLengths[0]);
    }

    /// A lower bound, at least 1, on the bytes still needed. Used to size the buffer for a large argument.
    public long bytesMissing(int available) {
        if (isInArray && bulkLength >= 0) {
            long buffered = goesOffHeap() ? Request.MAX_TEXT_BYTES : bulkLength + 2L;
            return Math.max(1L, position + buffered - available);
        }
        return 1;
    }

    /// The length that the incomplete request will have if its further arguments are like the parsed ones.
    public long expectedBytes() {
        int parsed = parsedArguments();
        return parsed == 0 ? position : position + (long) position * argumentsMissing / parsed;
    }

    /// Parses one request from `buffer[from, to)`; `from` is always its first byte.
    ///
    /// @return whether the request is complete
    /// @throws RespProtocolException if the input is malformed
    public boolean parse(byte[] buffer, int from, int to) {
        if (position == 0) {
            if (from == to) {
                return false;
            }
            offHeap.clear();
            request.begin(buffer);
            if (buffer[from] != '*') {
                return parseInline(buffer, from, to);
            }
        }
        return parseArray(buffer, from, to);
    }

    /// Drops a partly read request and large scratch memory.
    public void reset() {
        position = 0;
        isInArray = false;
        divertedLength = 0;
        bulkLength = -1;
        releaseRequest();
    }

    /// Frees the memory of the last complete request, which would otherwise linger without counting against any
    /// client limit. A partly received request is kept.
    public void releaseRequest() {
        request.trim(IDLE_ARGUMENTS);
        if (!isInArray) {
            offHeap.clear();
        }
        int needed = Math.max(IDLE_ARGUMENTS, parsedArguments());
        // Shrink the arrays only if at least half is unused. Otherwise they would shrink and regrow on every read while
        // a long request arrives.
        if (relativeOffsets.length / 2 >= needed) {
            relativeOffsets = Arrays.copyOf(relativeOffsets, needed);
            relativeLengths = Arrays.copyOf(relativeLengths, needed);
        }
    }

    private boolean parseArray(byte[] buffer, int from, int to) {
        if (!isInArray) {
            int lineEnd = lineEnd(buffer, from + 1, to);
            if (lineEnd < 0) {
                requireShortLine(to - from, "too big mbulk count string");
                return false;
            }
            argumentsMissing = arrayLength(buffer, from + 1, lineEnd);
            position = lineEnd + 2 - from;
            isInArray = true;
            isCanonical = buffer[lineEnd + 1] == '\n';
            relativeCount = 0;
        }
        while (argumentsMissing > 0) {
            if (bulkLength < 0 && !parseBulkHeader(buffer, from, to)) {
                return false;
            }
            if ((long) to - from - position < bulkLength - divertedLength + 2L) {
                divertIfLarge(buffer, from + position, to);
                return false;
            }
            if (relativeCount == relativeOffsets.length) {
                growArguments(to - from - position);
            }
            addArgument(buffer, from);
        }
        finish(buffer, from);
        return true;
    }

    private boolean goesOffHeap() {
        return bulkLength >= minOffHeapBytes && relativeCount >= FIRST_OFF_HEAP_INDEX;
    }

    /// Switches a large argument to off-heap memory once its first 64 KiB have arrived. Waiting for them stops a
    /// client from allocating memory just by declaring a huge length.
    private void divertIfLarge(byte[] buffer, int start, int to) {
        int arrived = to - start;
        if (goesOffHeap()
                && divertedLength == 0
                && arrived >= Request.MAX_TEXT_BYTES
                && arrived < bulkLength
                && !offHeap.defers(bulkLength)) {
            divertedLength = bulkLength - arrived;
            offHeap.begin(relativeCount, bulkLength, buffer, start, to);
        }
    }

    private boolean parseBulkHeader(byte[] buffer, int from, int to) {
        int at = from + position;
        int lineEnd = at < to ? lineEnd(buffer, at, to) : -1;
        if (lineEnd < 0) {
            requireShortLine(to - at, "too big bulk count string");
            return false;
        }
        if (buffer[at] != '$') {
            throw new RespProtocolException("expected '$', got '" + (char) (buffer[at] & 0xFF) + "'");
        }
        bulkLength = bulkLength(buffer, at + 1, lineEnd);
        isCanonical &= buffer[lineEnd + 1] == '\n';
        position = lineEnd + 2 - from;
        return true;
    }

    // The arguments parsed so far. Their offsets are relative to the request's start, because the caller may move an
    // incomplete request within its buffer. A complete request borrows the two arrays.
    private int relativeCount;
    private int[] relativeOffsets = new int[8];
    private int[] relativeLengths = new int[8];

    /// Grows the arrays in one step if the rest of the request has arrived. An announced count alone allocates nothing.
    private void growArguments(int unparsedBytes) {
        int more = Math.min(argumentsMissing, Math.max(relativeCount, unparsedBytes / MIN_ARGUMENT_BYTES + 1));
        ensureCapacity(relativeCount + more);
    }

    /// Lets requests of up to this many arguments be parsed without an allocation, until [#releaseRequest].
    public void ensureCapacity(int arguments) {
        if (arguments > relativeOffsets.length) {
            relativeOffsets = Arrays.copyOf(relativeOffsets, arguments);
            relativeLengths = Arrays.copyOf(relativeLengths, arguments);
        }
    }

    private void addArgument(byte[] buffer, int from) {
        relativeOffsets[relativeCount] = position;
        relativeLengths[relativeCount++] = bulkLength;
        position += bulkLength - divertedLength + 2;
        divertedLength = 0;
        bulkLength = -1;
        argumentsMissing--;
        isCanonical &= buffer[from + position - 2] == '\r' && buffer[from + position - 1] == '\n';
    }

    private void finish(byte[] buffer, int from) {
        request.begin(buffer);
        request.borrow(relativeOffsets, relativeLengths, relativeCount, from);
        request.locate(from, position, isCanonical, offHeap.arguments());
        consumed = position;
        position = 0;
        isInArray = false;
    }

    private int arrayLength(byte[] buffer, int from, int lineEnd) {
        if (!DecimalText.isLong(buffer, from, lineEnd - from)) {
            throw new RespProtocolException("invalid multibulk length");
        }
        long length = DecimalText.parse(buffer, from, lineEnd - from);
        if (length > RespLimits.MAX_ARGUMENTS) {
            throw new RespProtocolException("invalid multibulk length");
        }
        if (length > RespLimits.MAX_UNAUTHENTICATED_ARGUMENTS && !isAuthenticated) {
            throw new RespProtocolException("unauthenticated multibulk length");
        }
        return (int) Math.max(0, length);
    }

    private int bulkLength(byte[] buffer, int from, int lineEnd) {
        if (!DecimalText.isLong(buffer, from, lineEnd - from)) {
            throw new RespProtocolException("invalid bulk length");
        }
        long length = DecimalText.parse(buffer, from, lineEnd - from);
        if (length > maxBulkBytes && isAuthenticated) {
            throw new RespProtocolException(
                    "invalid bulk length",
                    "an argument of " + length + " bytes exceeds proto-max-bulk-len (" + maxBulkBytes + ")");
        }
        if (length < 0 || length > maxBulkBytes) {
            throw new RespProtocolException("invalid bulk length");
        }
        if (length > RespLimits.MAX_UNAUTHENTICATED_BULK_BYTES && !isAuthenticated) {
            throw new RespProtocolException("unauthenticated bulk length");
        }
        return (int) length;
    }

    private boolean parseInline(byte[] buffer, int from, int to) {
        int newline = indexOf(buffer, (byte) '\n', from, to);
        if (newline < 0) {
            requireShortLine(to - from, "too big inline request");
            return false;
        }
        int end = newline > from && buffer[newline - 1] == '\r' ? newline - 1 : newline;
        // An inline command is text, and ends at the first NUL like a C string.
        int nul = indexOf(buffer, (byte) 0, from, end);
        splitWords(buffer, from, nul < 0 ? end : nul);
        consumed = newline + 1 - from;
        return true;
    }

    private void splitWords(byte[] buffer, int from, int end) {
        List<byte[]> words;
        try {
            words = QuotedWords.split(buffer, from, end);
        } catch (IllegalArgumentException unbalanced) {
            throw new RespProtocolException(String.valueOf(unbalanced.getMessage()));
        }
        request.copyOf(words);
    }

    private static void requireShortLine(int bytes, String complaint) {
        if (bytes > RespLimits.MAX_LINE_BYTES) {
            throw new RespProtocolException(complaint);
        }
    }

    /// Returns the index of the first `\r` if the byte after it has also arrived, otherwise -1.
    private static int lineEnd(byte[] buffer, int from, int to) {
        int at = indexOf(buffer, (byte) '\r', from, to);
        return at >= 0 && at + 1 < to ? at : -1;
    }

    private static int indexOf(byte[] buffer, byte wanted, int from, int to) {
        for (int i = from; i < to; i++) {
            if (buffer[i] == wanted) {
                return i;
            }
        }
        return -1;
    }
}
