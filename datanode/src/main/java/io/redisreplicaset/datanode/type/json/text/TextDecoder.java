package io.redisreplicaset.datanode.type.json.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Decodes JSON text (RFC 8259) with Jackson's non-blocking parser.
///
/// As in RedisJSON, the text is UTF-8 without a byte order mark, and surrogates come in pairs. An integer beyond 64
/// bits becomes a double, and so does `-0`. A number beyond the range of doubles is an error.
public final class TextDecoder implements JsonDecoder {
    /// Canonical names would be kept in a table that all clients share, and that each new name copies.
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(LongStringSplitter.MAX_WORD_BYTES)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /// An integer with this many characters fits in a `long`.
    private static final int SHORT_INTEGER_CHARS = 18;

    private static final int MAX_INTEGER_CHARS = 20;

    private final JsonSink sink;
    private final boolean roundsIntegers;
    private final JsonParser parser = newParser();
    private final Utf8Validator validator = new Utf8Validator();
    private final @Nullable LongStringSplitter splitter;
    private byte[] utf8 = {};
    private boolean hasInput;
    private boolean isComplete;
    private int depth;

    /// Whether the input so far ends with a comma or a colon, and no token has been reported since. Jackson forgets
    /// that between two parts, and would accept `{"a":}`.
    private boolean isAfterSeparator;

    /// Returns a decoder for the text in a request.
    ///
    /// @param length the length of the whole text
    public static TextDecoder ofRequest(JsonSink sink, long length) {
        return new TextDecoder(sink, length, true);
    }

    /// Returns a decoder for a saved document. It refuses integers beyond 64 bits, which only valkey-json saves,
    /// because loading must not change a value.
    public static TextDecoder ofSaved(JsonSink sink, long length) {
        return new TextDecoder(sink, length, false);
    }

    private TextDecoder(JsonSink sink, long length, boolean roundsIntegers) {
        this.sink = sink;
        this.roundsIntegers = roundsIntegers;
        this.splitter = length > LongStringSplitter.SLICE_BYTES ? new LongStringSplitter(new Parts()) : null;
    }

    private static JsonParser newParser() {
        try {
            return FACTORY.createNonBlockingByteArrayParser();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    public void feed(byte[] bytes, int offset, int length) {
        validator.check(bytes, offset, length);
        if (!hasInput && length > 0) {
            hasInput = true;
            if (bytes[offset] < 0) { // Jackson would skip a byte order mark
                throw invalid("expected value", 1);
            }
        }
        int end = offset + length;
        if (splitter == null) {
            parse(bytes, offset, end);
            return;
        }
        for (int at = offset; at < end; ) {
            int count = Math.min(end - at, LongStringSplitter.SLICE_BYTES);
            splitter.feed(bytes, at, at + count);
            at += count;
        }
    }

    @Override
    public void finish() {
        validator.finish();
        if (splitter != null) {
            splitter.flush();
        }
        try (parser) {
            parser.getNonBlockingInputFeeder().endOfInput();
            // A token that the end of the input completes may take another call.
            while (drain() != null) {}
            if (!isComplete) {
                throw invalid("EOF while parsing a value");
            }
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
    }

    private void parse(byte[] bytes, int from, int to) {
        try {
            ((ByteArrayFeeder) parser).feedInput(bytes, from, to);
            drain();
        } catch (IOException malformed) {
            throw invalid(malformed);
        }
        int last = to - 1;
        while (last >= from && isWhitespace(bytes[last])) {
            last--;
        }
        if (last >= from) {
            isAfterSeparator = bytes[last] == ',' || bytes[last] == ':';
        }
    }

    private static boolean isWhitespace(byte b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r';
    }

    /// Reports all complete tokens. Returns null at the end of the text.
    private @Nullable JsonToken drain() throws IOException {
        JsonToken token = parser.nextToken();
        for (; token != null && token != JsonToken.NOT_AVAILABLE; token = parser.nextToken()) {
            if (isComplete) {
                throw invalid("trailing characters");
            }
            if (isAfterSeparator && token.isStructEnd()) {
                throw invalid("expected value");
            }
            isAfterSeparator = false;
            try {
                report(token);
            } catch (FloatPrecision.OutOfRangeException tooLarge) {
                throw invalid(tooLarge.getMessage(), 1); // RedisJSON counts the byte that ends the number
            }
            isComplete = depth == 0;
        }
        return token;
    }

    private void report(JsonToken token) throws IOException {
        switch (token) {
            case FIELD_NAME -> {
                int length = encodeName(parser.currentName());
                sink.string(utf8, 0, length);
            }
            case VALUE_STRING -> {
                int length = encodeString(parser);
                sink.string(utf8, 0, length);
            }
            case VALUE_NUMBER_INT -> reportInteger();
            case VALUE_NUMBER_FLOAT -> reportDouble(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> sink.bool(token == JsonToken.VALUE_TRUE);
            case VALUE_NULL -> sink.nullValue();
            case START_ARRAY -> {
                descend();
                sink.beginArray();
            }
            case START_OBJECT -> {
                descend();
                sink.beginObject();
            }
            case END_ARRAY, END_OBJECT -> {
                depth--;
                sink.end();
            }
            case NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT -> throw new IllegalStateException("not in text: " + token);
        }
    }

    private void descend() {
        if (++depth > JsonSink.MAX_DEPTH) {
            throw invalid(InvalidJsonException.TOO_DEEP);
        }
    }

    private void reportInteger() throws IOException {
        int length = parser.getTextLength();
        if (length <= SHORT_INTEGER_CHARS) {
            long value = parser.getLongValue();
            if (value == 0 && length > 1) {
                sink.floating(-0.0);
            } else {
                sink.integer(value);
            }
            return;
        }
        String text = parser.getText();
        int bits = length > MAX_INTEGER_CHARS
                ? Integer.MAX_VALUE
                : parser.getBigIntegerValue().bitLength();
        if (bits < Long.SIZE) {
            sink.integer(Long.parseLong(text));
        } else if (bits == Long.SIZE && text.charAt(0) != '-') {
            sink.unsigned(Long.parseUnsignedLong(text));
        } else if (roundsIntegers) {
            reportDouble(Double.parseDouble(text));
        } else {
            throw invalid("an integer that would lose digits");
        }
    }

    private void reportDouble(double value) {
        if (!Double.isFinite(value)) {
            throw invalid("number out of range");
        }
        sink.floating(value);
    }

    /// Encodes a name into `utf8`, and returns its length. The non-blocking parser's `getTextCharacters` cannot be
    /// used:
    /// it returns the first name again for each later one.
    private int encodeName(String name) {
        byte[] ascii = bufferFor(name.length());
        int allBits = 0;
        for (int i = 0; i < name.length(); i++) {
            allBits |= name.charAt(i);
            ascii[i] = (byte) name.charAt(i);
        }
        return allBits < 0x80 ? name.length() : encodeUnicode(name);
    }

    /// Encodes the current string into `utf8`, and returns its length.
    private int encodeString(JsonParser source) throws IOException {
        char[] chars = source.getTextCharacters();
        int offset = source.getTextOffset();
        int length = source.getTextLength();
        byte[] ascii = bufferFor(length);
        int allBits = 0;
        for (int i = 0; i < length; i++) {
            allBits |= chars[offset + i];
            ascii[i] = (byte) chars[offset + i];
        }
        return allBits < 0x80 ? length : encodeUnicode(new String(chars, offset, length));
    }

    private byte[] bufferFor(int length) {
        if (utf8.length < length) {
            utf8 = new byte[Math.max(length, 2 * utf8.length)];
        }
        return utf8;
    }

    private int encodeUnicode(String text) {
        for (int at = 0; at < text.length(); ) {
            int codePoint = text.codePointAt(at);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw invalid("lone leading surrogate in hex escape");
            }
            at += Character.charCount(codePoint);
        }
        utf8 = text.getBytes(StandardCharsets.UTF_8);
        return utf8.length;
    }

    private InvalidJsonException invalid(IOException malformed) {
        if (isComplete) {
            return invalid("trailing characters");
        }
        return invalid(SyntaxErrors.reason(malformed, parser.getParsingContext()));
    }

    private InvalidJsonException invalid(String reason) {
        return invalid(reason, 0);
    }

    private InvalidJsonException invalid(@Nullable String reason, int bytesAhead) {
        JsonLocation next = parser.currentLocation();
        return new InvalidJsonException(
                reason + " at line " + next.getLineNr() + " column " + (next.getColumnNr() - 1 + bytesAhead));
    }

    private final class Parts implements LongStringSplitter.Target {
        private static final byte[] QUOTE = {'"'};

        @Override
        public void text(byte[] bytes, int from, int to) {
            parse(bytes, from, to);
        }

        @Override
        public void stringPart(byte[] bytes, int length) {
            try (JsonParser part = newParser()) {
                next(part, QUOTE, 1);
                next(part, bytes, length);
                if (next(part, QUOTE, 1) != JsonToken.VALUE_STRING) {
                    throw invalid("invalid escape");
                }
                int encoded = encodeString(part);
                sink.stringPart(utf8, 0, encoded);
            } catch (IOException malformed) {
                throw invalid(malformed);
            }
        }

        private static JsonToken next(JsonParser part, byte[] bytes, int length) throws IOException {
            ((ByteArrayFeeder) part).feedInput(bytes, 0, length);
            return part.nextToken();
        }
    }
}
