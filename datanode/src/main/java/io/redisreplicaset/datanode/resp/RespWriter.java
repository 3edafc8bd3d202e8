package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes RESP2 or RESP3 replies into a [RespBuffer].
public final class RespWriter extends RespBuffer {
    /// The most bytes that RESP adds to an argument, or to the array around them.
    private static final int MAX_FRAME_BYTES = 16;

    private static final int MAX_HEADER_BYTES = 32;
    private static final int LARGEST_CACHED_LENGTH = 512;
    private static final byte[][] BULK_HEADERS = headers('$');
    private static final byte[][] ARRAY_HEADERS = headers('*');

    private int protocol = 2;

    public RespWriter() {
        this(16 * 1024);
    }

    public RespWriter(int initialBytes) {
        this(initialBytes, MAX_BYTES);
    }

    /// @param maxBytes the size beyond which writing throws a [RespOverflowException]
    public RespWriter(int initialBytes, int maxBytes) {
        this(initialBytes, maxBytes, null);
    }

    /// @param memory holds large output. Without one, all output stays in one array
    public RespWriter(int initialBytes, int maxBytes, @Nullable BufferMemory memory) {
        super(initialBytes, maxBytes, memory);
    }

    /// Creates a writer for replies that have no reader. It needs no memory for large ones.
    public static RespWriter discarding() {
        RespWriter writer = new RespWriter();
        writer.discards = true;
        return writer;
    }

    /// Wraps output that is already encoded, without copying it.
    public static RespWriter of(byte[] encoded) {
        RespWriter writer = new RespWriter(0);
        writer.buffer = encoded;
        writer.length = encoded.length;
        return writer;
    }

    /// Selects the RESP version for the following replies: 2 or 3.
    public void protocol(int version) {
        protocol = version;
    }

    public int protocol() {
        return protocol;
    }

    /// Writes a simple string. The text must not contain CR or LF.
    public void simple(String text) {
        line('+', text);
    }

    /// Writes an array of simple strings, as in a HELP reply.
    public void lines(List<String> lines) {
        array(lines.size());
        lines.forEach(this::simple);
    }

    /// Writes an array of bulk strings.
    public void texts(List<String> texts) {
        array(texts.size());
        texts.forEach(this::bulk);
    }

    /// Writes an error. The text starts with its code, for example `ERR no such key`. CR and LF become spaces.
    public void error(String text) {
        line('-', Ascii.oneLine(text));
    }

    /// Replaces the output after `mark` with an error, which is exempt from the size limits.
    public void replaceWithError(int mark, String error) {
        truncate(mark);
        writeUnlimited(() -> error(error));
    }

    public void ok() {
        raw(Constants.OK);
    }

    public void integer(long value) {
        if (value == 0 || value == 1) {
            raw(value == 0 ? Constants.ZERO : Constants.ONE);
            return;
        }
        header(':', value);
    }

    public void bulk(byte[] bytes) {
        bulk(bytes, 0, bytes.length);
    }

    public void bulk(byte[] bytes, int offset, int count) {
        bulkHeader(count);
        raw(bytes, offset, count);
        ensure(2);
        endLine();
    }

    public void bulk(SharedBytes bytes) {
        bulkHeader(bytes.length());
        raw(bytes);
        ensure(2);
        endLine();
    }

    /// Writes the header and CRLF of a bulk string, leaving a gap of `count` bytes in [#buffer] for the caller to fill.
    ///
    /// @return the index of the gap
    public int bulkFrame(int count) {
        bulkHeader(count);
        ensure(count + 2);
        int at = length;
        length += count;
        endLine();
        return at;
    }

    public void bulk(String text) {
        bulk(LosslessUtf8.encode(text));
    }

    /// Writes an integer as a bulk string.
    public void bulk(long value) {
        bulkHeader(DecimalText.length(value));
        ensure(DecimalText.MAX_LENGTH + 2);
        length = DecimalText.write(value, buffer, length);
        endLine();
    }

    public void bulkHeader(int count) {
        cachedHeader('$', BULK_HEADERS, count);
    }

    /// Writes a null: `$-1` in RESP2, `_` in RESP3.
    public void nil() {
        raw(protocol == 3 ? Constants.NULL3 : Constants.NULL_BULK2);
    }

    public void bulkOrNil(byte @Nullable [] bytes) {
        if (bytes == null) {
            nil();
        } else {
            bulk(bytes);
        }
    }

    /// Writes a null array: `*-1` in RESP2, `_` in RESP3.
    public void nilArray() {
        raw(protocol == 3 ? Constants.NULL3 : Constants.NULL_ARRAY2);
    }

    public void array(int count) {
        cachedHeader('*', ARRAY_HEADERS, count);
    }

    /// Inserts an array header at `mark`, for elements that were written before their count was known.
    public void insertArrayHeader(int mark, int count) {
        int end = beginHeader(MAX_HEADER_BYTES);
        array(count);
        putBefore(mark, end);
    }

    /// Inserts a set header at `mark`, before elements that are already written.
    public void insertSetHeader(int mark, int count) {
        int end = beginHeader(MAX_HEADER_BYTES);
        set(count);
        putBefore(mark, end);
    }

    /// Inserts a map header at `mark`, before key-value pairs that are already written.
    public void insertMapHeader(int mark, int pairs) {
        int end = beginHeader(MAX_HEADER_BYTES);
        map(pairs);
        putBefore(mark, end);
    }

    /// Inserts a header at position `mark` for `count` pairs that are already written. In RESP3 they form a map. In
    /// RESP2 they form an array, and each pair must have been written as a two-element array.
    public void insertPairsHeader(int mark, int count) {
        int end = beginHeader(MAX_HEADER_BYTES);
        if (protocol == 3) {
            map(count);
        } else {
            array(count);
        }
        putBefore(mark, end);
    }

    /// Inserts a bulk string at `mark`.
    public void bulkAt(int mark, byte[] bytes) {
        int end = beginHeader(MAX_HEADER_BYTES + bytes.length);
        bulk(bytes);
        putBefore(mark, end);
    }

    /// Wraps the output after `mark` in a bulk string, for content whose length was not known in advance.
    public void bulkAt(int mark) {
        int end = beginHeader(MAX_HEADER_BYTES);
        bulkHeader(end - mark);
        putBefore(mark, end);
        ensure(2);
        endLine();
    }

    /// Wraps the output after `mark` in a [#verbatim] string.
    public void verbatimAt(int mark, String kind) {
        if (protocol != 3) {
            bulkAt(mark);
            return;
        }
        int end = beginHeader(MAX_HEADER_BYTES);
        header('=', end - mark + 4L);
        raw(Ascii.bytes(kind + ":"));
        putBefore(mark, end);
        ensure(2);
        endLine();
    }

    /// A map of `pairs` keys and values; a flat array in RESP2.
    public void map(int pairs) {
        if (protocol == 3) {
            header('%', pairs);
        } else {
            array(pairs * 2);
        }
    }

    public void set(int count) {
        if (protocol == 3) {
            header('~', count);
        } else {
            array(count);
        }
    }

    /// An out-of-band message; an ordinary array in RESP2.
    public void push(int count) {
        if (protocol == 3) {
            header('>', count);
        } else {
            array(count);
        }
    }

    public void attribute(int pairs) {
        header('|', pairs);
    }

    public void bool(boolean value) {
        if (protocol == 3) {
            raw(value ? Constants.TRUE3 : Constants.FALSE3);
        } else {
            integer(value ? 1 : 0);
        }
    }

    /// Writes a floating-point number: a double in RESP3, a bulk string in RESP2.
    ///
    /// @param text the number as Redis writes it, for example `3.1415926535900001`
    public void decimal(String text) {
        if (protocol == 3) {
            line(',', text);
        } else {
            bulk(text);
        }
    }

    public void bigNumber(String digits) {
        if (protocol == 3) {
            line('(', digits);
        } else {
            bulk(digits);
        }
    }

    /// Writes a verbatim string with a three-letter format (`txt`, `mkd`), or a bulk string in RESP2.
    public void verbatim(String kind, String text) {
        if (protocol != 3) {
            bulk(text);
            return;
        }
        byte[] bytes = LosslessUtf8.encode(text);
        header('=', bytes.length + 4L);
        raw(Ascii.bytes(kind + ":"));
        raw(bytes);
        ensure(2);
        endLine();
    }

    /// Writes a command as an array of bulk strings.
    public void request(byte[]... arguments) {
        array(arguments.length);
        for (byte[] argument : arguments) {
            bulk(argument);
        }
    }

    public void request(Request request) {
        if (request.rawLength() > 0) {
            raw(request.buffer(), request.rawOffset(), request.rawLength());
            return;
        }
        array(request.count());
        for (int i = 0; i < request.count(); i++) {
            request.writeArgument(i, this);
        }
    }

    /// An upper bound for the encoded size of a request.
    public static long maxRequestBytes(int argumentCount, long argumentBytes) {
        return argumentBytes + (argumentCount + 1L) * MAX_FRAME_BYTES;
    }

    private void cachedHeader(char type, byte[][] cache, int count) {
        if (count <= LARGEST_CACHED_LENGTH) {
            raw(cache[count]);
        } else {
            header(type, count);
        }
    }

    private void header(char type, long number) {
        ensure(DecimalText.MAX_LENGTH + 3);
        buffer[length++] = (byte) type;
        length = DecimalText.write(number, buffer, length);
        endLine();
    }

    private void line(char type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ensure(bytes.length + 3);
        buffer[length++] = (byte) type;
        System.arraycopy(bytes, 0, buffer, length, bytes.length);
        length += bytes.length;
        endLine();
    }

    private void endLine() {
        buffer[length++] = '\r';
        buffer[length++] = '\n';
    }

    private static byte[][] headers(char type) {
        byte[][] headers = new byte[LARGEST_CACHED_LENGTH + 1][];
        for (int i = 0; i < headers.length; i++) {
            headers[i] = Ascii.bytes(type + Integer.toString(i) + "\r\n");
        }
        return headers;
    }

    private static final class Constants {
        static final byte[] OK = Ascii.bytes("+OK\r\n");
        static final byte[] ZERO = Ascii.bytes(":0\r\n");
        static final byte[] ONE = Ascii.bytes(":1\r\n");
        static final byte[] NULL_BULK2 = Ascii.bytes("$-1\r\n");
        static final byte[] NULL_ARRAY2 = Ascii.bytes("*-1\r\n");
        static final byte[] NULL3 = Ascii.bytes("_\r\n");
        static final byte[] TRUE3 = Ascii.bytes("#t\r\n");
        static final byte[] FALSE3 = Ascii.bytes("#f\r\n");
    }
}
