package io.redisreplicaset.operator.archiver;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Splits a replication stream or a segment into commands. It looks only at their first words and copies the rest
/// through, so its memory does not depend on the size of a value or a transaction.
final class CommandScanner {
    private static final int BUFFER_BYTES = 64 * 1024;

    /// No word that decides a command's kind is longer.
    private static final int MAX_WORD_BYTES = 128;

    private static final int MAX_DIGITS = 18;
    private static final int NOTICE_WORDS = 3;
    private static final int RECORD_WORDS = 5;
    private static final String TIME = "replicaset-time";

    enum Kind {
        WRITE,
        FLUSHALL,
        FLUSHDB,
        MULTI,
        EXEC,
        /// A state record: it must be replayed, but changes no key.
        STATE,
        /// SELECT, or the record of a digest or a verification: it is replayed, but changes neither keys nor state.
        CONTEXT,
        /// PING, a message or a request for an acknowledgement.
        TRANSIENT,
        EPOCH_MARKER,
        /// The state record with the time of the following writes.
        TIME_RECORD,
        /// The master's time at this offset. It is not part of the stream.
        TIME_NOTICE,
        /// A segment's line `#<Unix milliseconds>`. It is not part of the stream either.
        MARK,
        END
    }

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int limit;

    /// The first byte of the current command that has not been copied.
    private int start;

    private int at;
    private long wordsLeft;
    private String value = "";

    // Where [#copyTo] sends the buffer before it is refilled; null while the command's kind is being read.
    private @Nullable OutputStream target;
    private long copiedBytes;

    CommandScanner(InputStream in) {
        this.in = in;
    }

    /// Reads the beginning of the next command. [#copyTo] or [#skip] must follow.
    ///
    /// @throws ProtocolException if it is not RESP
    /// @throws EOFException if the input ends inside it
    Kind next() throws IOException {
        if (at == limit && !fill()) {
            return Kind.END;
        }
        wordsLeft = 0;
        return switch (buffer[at++]) {
            case '*' -> {
                wordsLeft = number();
                yield kind();
            }
            case '#' -> {
                value = Long.toString(number());
                yield Kind.MARK;
            }
            // A source may send empty lines, which count in its offset.
            case '\r', '\n' -> Kind.TRANSIENT;
            default -> throw new ProtocolException("expected a command, got the byte " + buffer[at - 1]);
        };
    }

    /// The value of a time record, or the time of a notice or a mark.
    String value() {
        return value;
    }

    private Kind kind() throws IOException {
        long words = wordsLeft;
        if (words == 0) {
            return Kind.TRANSIENT;
        }
        // The length of the name rules out SET and DEL, which thus cost no string.
        if (!mayBeSpecial()) {
            return Kind.WRITE;
        }
        return switch (word().toUpperCase(Locale.ROOT)) {
            case "FLUSHALL" -> Kind.FLUSHALL;
            case "FLUSHDB" -> Kind.FLUSHDB;
            case "MULTI" -> Kind.MULTI;
            case "EXEC" -> Kind.EXEC;
            case "SELECT" -> Kind.CONTEXT;
            case "PING", "SPUBLISH" -> Kind.TRANSIENT;
            case "PUBLISH" -> word().equals("__replicaset__:epoch") ? Kind.EPOCH_MARKER : Kind.TRANSIENT;
            case "REPLCONF" -> replconf(words);
            default -> Kind.WRITE;
        };
    }

    private boolean mayBeSpecial() throws IOException {
        int header = at - start;
        long length = bulkLength();
        at = start + header;
        return length >= "PING".length() && length <= "FLUSHALL".length();
    }

    private Kind replconf(long words) throws IOException {
        if (word().equals(TIME) && words == NOTICE_WORDS) {
            value = word();
            return Kind.TIME_NOTICE;
        }
        if (words < RECORD_WORDS) {
            return Kind.TRANSIENT;
        }
        String _ = word();
        return switch (word()) {
            case TIME -> {
                value = word();
                yield Kind.TIME_RECORD;
            }
            case "replicaset-digest", "replicaset-verify" -> Kind.CONTEXT;
            default -> Kind.STATE;
        };
    }

    /// Reads the next word. A long one is left for [#copyTo], and gives the empty string.
    private String word() throws IOException {
        if (wordsLeft == 0) {
            return "";
        }
        int header = at - start;
        long length = bulkLength();
        if (length > MAX_WORD_BYTES) {
            at = start + header;
            return "";
        }
        while (limit - at < length + 2) {
            require();
        }
        String word = new String(buffer, at, (int) length, StandardCharsets.ISO_8859_1);
        at += (int) length + 2;
        wordsLeft--;
        return word;
    }

    /// Copies the whole command, and returns its size.
    long copyTo(OutputStream out) throws IOException {
        target = out;
        copiedBytes = 0;
        try {
            for (; wordsLeft > 0; wordsLeft--) {
                long left = bulkLength() + 2;
                while (left > limit - at) {
                    left -= limit - at;
                    at = limit;
                    require();
                }
                at += (int) left;
            }
            flush(out);
            return copiedBytes;
        } finally {
            target = null;
        }
    }

    /// Drops the command, and returns its size.
    long skip() throws IOException {
        return copyTo(OutputStream.nullOutputStream());
    }

    private long bulkLength() throws IOException {
        if (read() != '$') {
            throw new ProtocolException("expected an argument, got the byte " + buffer[at - 1]);
        }
        return number();
    }

    private long number() throws IOException {
        long number = 0;
        int digits = 0;
        for (int next = read(); next != '\r'; next = read()) {
            if (next < '0' || next > '9' || ++digits > MAX_DIGITS) {
                throw new ProtocolException("expected a number, got the byte " + next);
            }
            number = number * 10 + (next - '0');
        }
        if (digits == 0 || read() != '\n') {
            throw new ProtocolException("expected a number and CRLF");
        }
        return number;
    }

    private int read() throws IOException {
        if (at == limit) {
            require();
        }
        return buffer[at++];
    }

    private void require() throws IOException {
        if (!fill()) {
            throw new EOFException("the stream ends inside a command");
        }
    }

    private boolean fill() throws IOException {
        if (target != null) {
            flush(target);
        }
        System.arraycopy(buffer, start, buffer, 0, limit - start);
        at -= start;
        limit -= start;
        start = 0;
        int read = in.read(buffer, limit, buffer.length - limit);
        limit += Math.max(0, read);
        return read > 0;
    }

    private void flush(OutputStream out) throws IOException {
        out.write(buffer, start, at - start);
        copiedBytes += at - start;
        start = at;
    }
}
