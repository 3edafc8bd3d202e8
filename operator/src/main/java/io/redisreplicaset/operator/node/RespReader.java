package io.redisreplicaset.operator.node;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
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

    private final InputStream in;

    /// Reused for every line: a status reply has over 100 lines, and the operator reads thousands of replies per
    /// second.
    private byte[] lineBytes = new byte[64];

    /// @param in should be buffered, because it is read byte by byte
    RespReader(InputStream in) {
        this.in = in;
    }

    /// Reads the next complete reply.
    ///
    /// @throws ProtocolException if the input is not a valid RESP reply
    /// @throws IOException if the stream ended or failed
    RespReply read() throws IOException {
        return read(0);
    }

    /// Reads the length header of an RDB payload, skipping the keepalive newlines before it.
    long payloadLength() throws IOException {
        int kind = next();
        while (kind == '\n') {
            kind = next();
        }
        String line = line();
        if (kind != '$') {
            throw new ProtocolException("wanted a snapshot, got " + (char) kind + line);
        }
        long length = parseInteger(line, "the length of a snapshot");
        if (length <= 0) {
            throw new ProtocolException("the length of a snapshot: wanted 1 or more, got " + length);
        }
        return length;
    }

    private RespReply read(int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolException("a reply is nested deeper than " + MAX_DEPTH);
        }
        int kind = in.read();
        if (kind < 0) {
            throw new EOFException("the node closed the connection");
        }
        return switch (kind) {
            case '+' -> new RespReply.Text(line());
            case '-' -> new RespReply.Failure(line());
            case ':' -> new RespReply.IntegerReply(signed(line()));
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
        byte[] bytes = in.readNBytes(length + 2);
        if (bytes.length < length + 2) {
            throw new EOFException("a bulk reply of " + length + " bytes was cut off");
        }
        if (bytes[length] != '\r' || bytes[length + 1] != '\n') {
            throw new ProtocolException("a bulk reply of " + length + " bytes is not terminated by CRLF");
        }
        return new RespReply.Bulk(new String(bytes, 0, length, StandardCharsets.UTF_8));
    }

    private RespReply sequence(int depth) throws IOException {
        int length = length("the length of an array", MAX_ELEMENTS);
        if (length < 0) {
            return new RespReply.Absent();
        }
        List<RespReply> elements = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            elements.add(read(depth + 1));
        }
        return new RespReply.Sequence(elements);
    }

    private int length(String what, int max) throws IOException {
        long length = parseInteger(line(), what);
        if (length < -1 || length > max) {
            throw new ProtocolException(what + ": wanted -1 to " + max + ", got " + length);
        }
        return (int) length;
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
        throw new ProtocolException(what + ": wanted a number, got '" + text + "'");
    }

    private String line() throws IOException {
        int length = 0;
        for (int next = next(); next != '\r'; next = next()) {
            if (length == MAX_LINE_BYTES) {
                throw new ProtocolException("a line is longer than " + MAX_LINE_BYTES + " bytes");
            }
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
        int next = in.read();
        if (next < 0) {
            throw new EOFException("a line was cut off");
        }
        return next;
    }
}
