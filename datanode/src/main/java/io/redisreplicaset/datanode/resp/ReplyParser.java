package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses RESP2 and RESP3 replies from chunked input.
///
/// Intended for connections with few, small replies: an incomplete reply is parsed again from its start when more input
/// arrives. Attributes are discarded.
public final class ReplyParser {
    /// The length of the format prefix of a RESP3 verbatim string, such as `txt:`.
    private static final int VERBATIM_KIND_BYTES = 4;

    private byte[] buffer = new byte[1024];
    private int start;
    private int end;
    private int at;
    private final int maxPendingBytes;
    private final int maxValues;
    private int values;

    /// @param maxPendingBytes an incomplete reply larger than this is refused
    public ReplyParser(int maxPendingBytes) {
        this(maxPendingBytes, Integer.MAX_VALUE);
    }

    /// @param maxValues a reply of more values, nested ones included, is refused
    public ReplyParser(int maxPendingBytes, int maxValues) {
        this.maxPendingBytes = maxPendingBytes;
        this.maxValues = maxValues;
    }

    /// The buffer's capacity if it holds unparsed input, otherwise 0.
    public int heldBytes() {
        return start == end ? 0 : buffer.length;
    }

    /// Adds bytes that have arrived.
    ///
    /// @throws RespProtocolException too much is pending
    public void feed(byte[] bytes, int offset, int count) {
        if (end - start + (long) count > maxPendingBytes) {
            throw new RespProtocolException("reply of more than " + maxPendingBytes + " bytes");
        }
        if (buffer.length - end < count) {
            byte[] target = end - start + count > buffer.length
                    ? new byte[Math.max(buffer.length * 2, end - start + count)]
                    : buffer;
            System.arraycopy(buffer, start, target, 0, end - start);
            buffer = target;
            end -= start;
            start = 0;
        }
        System.arraycopy(bytes, offset, buffer, end, count);
        end += count;
    }

    /// Returns the next complete reply, or null if more input is needed.
    ///
    /// @throws RespProtocolException if the input is malformed
    public @Nullable RespValue next() {
        at = start;
        values = 0;
        try {
            RespValue value = read(0);
            start = at;
            return value;
        } catch (Incomplete incomplete) {
            return null;
        }
    }

    /// Removes and returns the input after the last complete reply, for a connection that switches protocol.
    public byte[] drain() {
        byte[] rest = Arrays.copyOfRange(buffer, start, end);
        start = end;
        return rest;
    }

    private RespValue read(int depth) {
        if (depth > RespLimits.MAX_REPLY_DEPTH) {
            throw new RespProtocolException("reply nested deeper than " + RespLimits.MAX_REPLY_DEPTH);
        }
        if (++values > maxValues) {
            throw new RespProtocolException("reply of more than " + maxValues + " values");
        }
        byte type = nextByte();
        return switch (type) {
            case '+' -> new RespValue.Simple(line());
            case '-' -> new RespValue.Failure(line());
            case ':' -> new RespValue.Int(signed());
            case '$' -> bulkOrAbsent();
            case '=' -> verbatim();
            case '!' -> new RespValue.Failure(bulk().asText());
            case ',', '(' -> new RespValue.NumberText(line());
            case '#' -> new RespValue.Bool(parseBoolean(line()));
            case '_' -> absent(line());
            case '*', '~' -> sequence(depth);
            case '%' -> new RespValue.Mapping(elements(2 * count(), depth));
            case '>' -> new RespValue.Push(elements(count(), depth));
            case '|' -> {
                elements(2 * count(), depth);
                // Count each RESP3 attribute as a nesting level, so that an endless series of attributes cannot
                // overflow the stack.
                yield read(depth + 1);
            }
            default -> throw new RespProtocolException("expected a RESP type, got '" + (char) (type & 0xFF) + "'");
        };
    }

    private RespValue sequence(int depth) {
        long count = readLong();
        if (count == -1) {
            return new RespValue.Absent();
        }
        return new RespValue.Sequence(elements(checked(count), depth));
    }

    private List<RespValue> elements(int count, int depth) {
        List<RespValue> elements = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            elements.add(read(depth + 1));
        }
        return elements;
    }

    private RespValue bulkOrAbsent() {
        long length = readLong();
        return length == -1 ? new RespValue.Absent() : bulk(length);
    }

    private RespValue.Bulk bulk() {
        return bulk(readLong());
    }

    private RespValue.Bulk bulk(long length) {
        if (length < 0 || length > maxPendingBytes) {
            throw new RespProtocolException("expected a bulk of 0 to " + maxPendingBytes + " bytes, got " + length);
        }
        int size = (int) length;
        if (end - at < size + 2L) {
            throw new Incomplete();
        }
        if (buffer[at + size] != '\r' || buffer[at + size + 1] != '\n') {
            throw new RespProtocolException("expected the end of a bulk of " + size + " bytes, got more");
        }
        byte[] bytes = Arrays.copyOfRange(buffer, at, at + size);
        at += size + 2;
        return new RespValue.Bulk(bytes);
    }

    private RespValue verbatim() {
        byte[] bytes = bulk().bytes();
        if (bytes.length < VERBATIM_KIND_BYTES || bytes[VERBATIM_KIND_BYTES - 1] != ':') {
            throw new RespProtocolException("expected a format and ':' in a verbatim string, got '"
                    + new String(bytes, 0, Math.min(bytes.length, VERBATIM_KIND_BYTES), StandardCharsets.UTF_8) + "'");
        }
        return new RespValue.Bulk(Arrays.copyOfRange(bytes, VERBATIM_KIND_BYTES, bytes.length));
    }

    private static RespValue absent(String rest) {
        if (!rest.isEmpty()) {
            throw new RespProtocolException("expected nothing after '_', got '" + rest + "'");
        }
        return new RespValue.Absent();
    }

    private static boolean parseBoolean(String word) {
        return switch (word) {
            case "t" -> true;
            case "f" -> false;
            default -> throw new RespProtocolException("expected #t or #f, got #" + word);
        };
    }

    private int count() {
        return checked(readLong());
    }

    private static int checked(long count) {
        if (count < 0 || count > RespLimits.MAX_REPLY_ELEMENTS) {
            throw new RespProtocolException(
                    "expected 0 to " + RespLimits.MAX_REPLY_ELEMENTS + " elements, got " + count);
        }
        return (int) count;
    }

    private long readLong() {
        int from = at;
        return readLong(from, lineEnd());
    }

    /// Reads an integer. The RESP specification allows a plus sign here, but not in lengths.
    private long signed() {
        int from = at;
        int lineEnd = lineEnd();
        boolean hasPlus = buffer[from] == '+' && buffer[from + 1] != '-';
        return readLong(hasPlus ? from + 1 : from, lineEnd);
    }

    private long readLong(int from, int lineEnd) {
        if (!DecimalText.isLong(buffer, from, lineEnd - from)) {
            throw new RespProtocolException("expected an integer, got '"
                    + new String(buffer, from, lineEnd - from, StandardCharsets.UTF_8) + "'");
        }
        return DecimalText.parse(buffer, from, lineEnd - from);
    }

    private String line() {
        int from = at;
        int lineEnd = lineEnd();
        return new String(buffer, from, lineEnd - from, StandardCharsets.UTF_8);
    }

    private int lineEnd() {
        int longest = (int) Math.min(end, at + RespLimits.MAX_LINE_BYTES + 1L);
        for (int i = at; i < longest; i++) {
            if (buffer[i] != '\r') {
                continue;
            }
            if (i + 1 == end) {
                throw new Incomplete();
            }
            if (buffer[i + 1] != '\n') {
                throw new RespProtocolException("a line has CR without LF");
            }
            at = i + 2;
            return i;
        }
        if (end - at > RespLimits.MAX_LINE_BYTES) {
            throw new RespProtocolException("a line of more than " + RespLimits.MAX_LINE_BYTES + " bytes");
        }
        throw new Incomplete();
    }

    private byte nextByte() {
        if (at == end) {
            throw new Incomplete();
        }
        return buffer[at++];
    }

    private static final class Incomplete extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Incomplete() {
            super(null, null, false, false);
        }
    }
}
