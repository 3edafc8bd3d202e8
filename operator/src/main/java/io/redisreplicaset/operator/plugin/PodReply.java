package io.redisreplicaset.operator.plugin;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A RESP2 reply on a [PodConnection]. Unlike the operator's replies, it holds keys and values: binary, and of any
/// size. Each accessor throws if the reply is an error or has another type.
sealed interface PodReply {
    int MAX_LINE_BYTES = 64 * 1024;
    int MAX_DEPTH = 16;

    /// A simple string or a bulk string.
    @SuppressWarnings("ArrayRecordComponent") // A value can be too large to copy.
    record Bytes(byte[] value) implements PodReply {}

    /// `-ERR …`, without the dash.
    record Failure(String error) implements PodReply {}

    record Numeric(long value) implements PodReply {}

    record Sequence(List<PodReply> values) implements PodReply {}

    /// `$-1` and `*-1`.
    record Absent() implements PodReply {}

    default byte[] bytes() throws ProtocolException {
        if (this instanceof Bytes(byte[] value)) {
            return value;
        }
        throw unexpected("a string");
    }

    default String text() throws ProtocolException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    default long number() throws ProtocolException {
        if (this instanceof Numeric(long value)) {
            return value;
        }
        throw unexpected("an integer");
    }

    default List<PodReply> elements() throws ProtocolException {
        if (this instanceof Sequence(List<PodReply> values)) {
            return values;
        }
        throw unexpected("an array");
    }

    private ProtocolException unexpected(String expected) {
        return new ProtocolException(
                this instanceof Failure(String error)
                        ? "a data node replied " + error
                        : "a data node's reply: expected " + expected + ", got "
                                + getClass().getSimpleName());
    }

    static PodReply read(InputStream in) throws IOException {
        return read(in, 0);
    }

    /// Allocates as the input arrives, and never by an announced length.
    private static PodReply read(InputStream in, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolException("a reply is nested deeper than " + MAX_DEPTH);
        }
        int type = next(in);
        return switch (type) {
            case '+' -> new Bytes(line(in));
            case '-' -> new Failure(new String(line(in), StandardCharsets.UTF_8));
            case ':' -> new Numeric(integer(in));
            case '$' -> bulk(in, integer(in));
            case '*' -> sequence(in, integer(in), depth);
            default -> throw new ProtocolException("expected a reply, got the byte 0x" + Integer.toHexString(type));
        };
    }

    private static PodReply bulk(InputStream in, long length) throws IOException {
        if (length < 0) {
            return new Absent();
        }
        if (length >= Integer.MAX_VALUE) {
            throw new ProtocolException("a string: expected less than 2 GiB, got " + length + " bytes");
        }
        byte[] value = in.readNBytes((int) length);
        if (line(in).length > 0) {
            throw new ProtocolException("a string is longer than its " + length + " bytes");
        }
        return new Bytes(value);
    }

    private static PodReply sequence(InputStream in, long length, int depth) throws IOException {
        List<PodReply> values = new ArrayList<>();
        while (values.size() < length) {
            values.add(read(in, depth + 1));
        }
        return length < 0 ? new Absent() : new Sequence(values);
    }

    private static long integer(InputStream in) throws IOException {
        try {
            return Long.parseLong(new String(line(in), StandardCharsets.US_ASCII));
        } catch (NumberFormatException _) {
            throw new ProtocolException("a reply has an invalid number");
        }
    }

    private static byte[] line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = next(in); next != '\r'; next = next(in)) {
            if (line.size() == MAX_LINE_BYTES) {
                throw new ProtocolException("a line is longer than " + MAX_LINE_BYTES + " bytes");
            }
            line.write(next);
        }
        if (next(in) != '\n') {
            throw new ProtocolException("a line ends in CR without LF");
        }
        return line.toByteArray();
    }

    private static int next(InputStream in) throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException("the data node closed the connection");
        }
        return next;
    }
}
