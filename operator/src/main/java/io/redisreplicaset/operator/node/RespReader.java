package io.redisreplicaset.operator.node;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads RESP replies from a stream, one at a time. A data node's replies are small, so oversized ones are rejected.
final class RespReader {
    static final int MAX_LINE_BYTES = 64 * 1024;
    static final int MAX_BULK_BYTES = 1024 * 1024;
    static final int MAX_ELEMENTS = 4096;
    static final int MAX_DEPTH = 8;

    /// The limit of a whole reply: its strings, and [#ELEMENT_BYTES] for each element of an array.
    static final int MAX_REPLY_BYTES = 2 * MAX_BULK_BYTES;

    /// Callers keep errors and show them, so the rest of a longer one is dropped.
    static final int MAX_ERROR_CHARS = 1024;

    private static final int ELEMENT_BYTES = 32;

    /// The budget is shared between threads, so a growing reply draws on it in steps.
    private static final int BUDGET_STEP_BYTES = 1024;

    /// Any number with this many digits fits a long.
    static final int SAFE_DIGITS = 18;

    /// The buffer grows in small steps until a status reply fits, because an operator holds two connections to each
    /// of thousands of nodes.
    private static final int BUFFER_STEP_BYTES = 512;

    private static final int MIN_BUFFER_BYTES = 2048;
    static final int MAX_BUFFER_BYTES = 16 * 1024;

    private final InputStream in;

    /// Replaces a `BufferedInputStream`, which takes a lock for every byte.
    private byte[] buffer = new byte[MIN_BUFFER_BYTES];

    private int position;
    private int limit;

    private byte[] lineBytes = new byte[64];

    private final ReplyBudget.Account account;
    private int replyBytes;
    private int coveredBytes = ReplyBudget.FREE_BYTES;

    RespReader(InputStream in) {
        this(in, ReplyBudget.UNLIMITED.open());
    }

    RespReader(InputStream in, ReplyBudget.Account account) {
        this.in = in;
        this.account = account;
    }

    /// Reads the next complete reply.
    ///
    /// @throws ProtocolException if the input is not a valid RESP reply
    /// @throws IOException if the stream ended or failed
    RespReply read() throws IOException {
        replyBytes = 0;
        return read(0);
    }

    /// Counts a part of the current reply, before its memory is allocated.
    private void count(int bytes) throws IOException {
        replyBytes += bytes;
        if (replyBytes > coveredBytes) {
            if (replyBytes > MAX_REPLY_BYTES) {
                throw new ProtocolException("a reply is larger than " + MAX_REPLY_BYTES + " bytes");
            }
            int wanted = Math.min(MAX_REPLY_BYTES, replyBytes + BUDGET_STEP_BYTES);
            account.cover(wanted);
            coveredBytes = wanted;
        }
    }

    /// Waits for the first byte of a reply without consuming it, so the reader stays usable after a timeout.
    void awaitReply() throws IOException {
        if (position == limit && !fill()) {
            throw new EOFException("the node closed the connection");
        }
    }

    boolean hasBufferedInput() {
        return position < limit;
    }

    /// Offers the buffered input to the filter, and returns whether that has consumed it.
    boolean skip(PushFilter filter) {
        if (!filter.consume(buffer, position, limit)) {
            return false;
        }
        position = limit;
        return true;
    }

    /// Fills the empty buffer from the channel beneath the stream, and returns whether there was any input.
    boolean fillFrom(ReadableByteChannel channel) throws IOException {
        resetBuffer();
        limit = Math.max(0, channel.read(ByteBuffer.wrap(buffer)));
        return limit > 0;
    }

    /// Returns all input that has not been parsed. The reader must not be used afterwards.
    InputStream remainder() {
        return new SequenceInputStream(new ByteArrayInputStream(buffer, position, limit - position), in);
    }

    void skipKeepalives() throws IOException {
        awaitReply();
        while (buffer[position] == '\n') {
            position++;
            awaitReply();
        }
    }

    /// Reads the length header of an RDB payload, skipping the keepalive newlines before it.
    long payloadLength() throws IOException {
        skipKeepalives();
        replyBytes = 0;
        int kind = next();
        String line = line();
        if (kind != '$') {
            throw new ProtocolException("expected a snapshot, got " + (char) kind + line);
        }
        long length = parseInteger(line, "the length of a snapshot");
        if (length <= 0) {
            throw new ProtocolException("the length of a snapshot: expected 1 or more, got " + length);
        }
        return length;
    }

    private RespReply read(int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolException("a reply is nested deeper than " + MAX_DEPTH);
        }
        awaitReply();
        int kind = next();
        return switch (kind) {
            case '+' -> new RespReply.Text(line());
            case '-' -> new RespReply.Failure(beginning(line(), MAX_ERROR_CHARS));
            case ':' -> {
                long number = plainNumber();
                yield new RespReply.IntegerReply(number < 0 ? signed(line()) : number);
            }
            case '$' -> bulk();
            case '*', '>' -> sequence(depth);
            default -> throw new ProtocolException("expected a reply, got the byte 0x" + Integer.toHexString(kind));
        };
    }

    private RespReply bulk() throws IOException {
        int length = length("the length of a bulk", MAX_BULK_BYTES);
        if (length < 0) {
            return new RespReply.Absent();
        }
        count(length);
        if (limit - position >= length + 2) {
            int start = position;
            position += length + 2;
            return bulk(buffer, start, length);
        }
        byte[] bytes = new byte[length + 2];
        int buffered = limit - position;
        System.arraycopy(buffer, position, bytes, 0, buffered);
        position = limit;
        if (buffered + in.readNBytes(bytes, buffered, bytes.length - buffered) < bytes.length) {
            throw new EOFException("a bulk reply of " + length + " bytes was cut off");
        }
        return bulk(bytes, 0, length);
    }

    private static RespReply bulk(byte[] bytes, int start, int length) throws IOException {
        if (bytes[start + length] != '\r' || bytes[start + length + 1] != '\n') {
            throw new ProtocolException("a bulk reply of " + length + " bytes is not terminated by CRLF");
        }
        return new RespReply.Bulk(new String(bytes, start, length, StandardCharsets.UTF_8));
    }

    private RespReply sequence(int depth) throws IOException {
        int length = length("the length of an array", MAX_ELEMENTS);
        if (length < 0) {
            return new RespReply.Absent();
        }
        count(length * ELEMENT_BYTES);
        List<RespReply> elements = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            elements.add(read(depth + 1));
        }
        return new RespReply.Sequence(elements);
    }

    private int length(String what, int max) throws IOException {
        long length = plainNumber();
        if (length < 0) {
            length = parseInteger(line(), what);
        }
        if (length < -1 || length > max) {
            throw new ProtocolException(what + ": expected -1 to " + max + ", got " + length);
        }
        return (int) length;
    }

    /// Reads a non-negative number straight from the buffer. Returns -1, and consumes nothing, for any other line.
    private long plainNumber() {
        long number = 0;
        int end = position;
        while (end < limit && buffer[end] >= '0' && buffer[end] <= '9') {
            number = number * 10 + (buffer[end++] - '0');
        }
        int digits = end - position;
        boolean isCanonical = digits == 1 || (digits > 1 && digits <= SAFE_DIGITS && buffer[position] != '0');
        if (!isCanonical || end + 2 > limit || buffer[end] != '\r' || buffer[end + 1] != '\n') {
            return -1;
        }
        position = end + 2;
        return number;
    }

    /// RESP allows a plus sign in an integer reply, but not in a length.
    private static long signed(String text) throws IOException {
        boolean hasPlus = text.startsWith("+") && !text.startsWith("+-");
        return parseInteger(hasPlus ? text.substring(1) : text, "an integer reply");
    }

    private static long parseInteger(String text, String what) throws IOException {
        try {
            long number = Long.parseLong(text);
            // Accept only the canonical form: Long.parseLong also allows non-ASCII digits and a plus sign.
            if (Long.toString(number).equals(text)) {
                return number;
            }
        } catch (NumberFormatException _) {
            // Overflow and non-numeric text both get the error below.
        }
        throw new ProtocolException(what + ": expected a number, got '" + beginning(text, MAX_ERROR_CHARS) + "'");
    }

    static String beginning(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars - 1) + "…";
    }

    private String line() throws IOException {
        int length = 0;
        for (int next = next(); next != '\r'; next = next()) {
            if (length == MAX_LINE_BYTES) {
                throw new ProtocolException("a line is longer than " + MAX_LINE_BYTES + " bytes");
            }
            count(1);
            if (length == lineBytes.length) {
                lineBytes = Arrays.copyOf(lineBytes, length * 2);
            }
            lineBytes[length++] = (byte) next;
        }
        if (next() != '\n') {
            throw new ProtocolException("a line ends in CR without LF");
        }
        return new String(lineBytes, 0, length, StandardCharsets.UTF_8);
    }

    private int next() throws IOException {
        if (position == limit && !fill()) {
            throw new EOFException("a line was cut off");
        }
        return buffer[position++] & 0xFF;
    }

    private boolean fill() throws IOException {
        resetBuffer();
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }

    private void resetBuffer() {
        if (limit == buffer.length && limit < MAX_BUFFER_BYTES) {
            buffer = new byte[limit + BUFFER_STEP_BYTES];
        }
        position = 0;
        limit = 0;
    }
}
