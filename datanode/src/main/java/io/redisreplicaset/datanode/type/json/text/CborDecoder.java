package io.redisreplicaset.datanode.type.json.text;

import org.jspecify.annotations.Nullable;

/// Decodes the subset of CBOR (RFC 8949) that RedisJSON 8.8 saves: JSON's types with definite lengths, and
/// [typed arrays][TypedArray].
public final class CborDecoder implements JsonDecoder {
    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;

    /// In the low five bits of an item's first byte, this and the next three values announce an argument of 1, 2, 4
    /// or 8 bytes. A smaller value is the argument itself.
    private static final int ONE_BYTE_ARGUMENT = 24;

    private static final int FALSE = 0xF4;
    private static final int TRUE = 0xF5;
    private static final int NULL = 0xF6;
    private static final int FLOAT16 = 0xF9;
    private static final int FLOAT32 = 0xFA;
    private static final int FLOAT64 = 0xFB;

    private static final byte[] EMPTY = {};

    private final JsonSink sink;
    private final Utf8Validator validator = new Utf8Validator();

    /// For each open container, the items that it still lacks. A map's names count as items.
    private final long[] missingItems = new long[JsonSink.MAX_DEPTH];

    private final boolean[] isMap = new boolean[JsonSink.MAX_DEPTH];
    private int depth;
    private boolean isComplete;

    private int firstByte;
    private long argument;
    private int missingArgumentBytes;

    /// The bytes that the current text or typed array still lacks.
    private long missingContentBytes;

    /// Set from a tag to the end of its array.
    private @Nullable TypedArray typedArray;

    private long element;
    private int elementBytes;

    public CborDecoder(JsonSink sink) {
        this.sink = sink;
    }

    @Override
    public void feed(byte[] bytes, int offset, int length) {
        int end = offset + length;
        for (int at = offset; at < end; ) {
            if (missingContentBytes == 0) {
                readHead(bytes[at++] & 0xFF);
            } else if (typedArray != null) {
                readElement(typedArray, bytes[at++] & 0xFF);
            } else {
                int count = (int) Math.min(end - at, missingContentBytes);
                readText(bytes, at, count);
                at += count;
            }
        }
    }

    @Override
    public void finish() {
        require(isComplete, "the CBOR ends within a value");
    }

    private void readHead(int b) {
        if (missingArgumentBytes > 0) {
            argument = (argument << Byte.SIZE) | b;
            missingArgumentBytes--;
        } else {
            require(!isComplete, "bytes follow the CBOR value");
            int info = b & 0x1F;
            require(info < ONE_BYTE_ARGUMENT + 4, "a CBOR item has no definite length");
            firstByte = b;
            argument = info < ONE_BYTE_ARGUMENT ? info : 0;
            missingArgumentBytes = info < ONE_BYTE_ARGUMENT ? 0 : 1 << (info - ONE_BYTE_ARGUMENT);
        }
        if (missingArgumentBytes == 0) {
            beginItem(firstByte >>> 5);
        }
    }

    private void beginItem(int majorType) {
        boolean isName = depth > 0 && isMap[depth - 1] && missingItems[depth - 1] % 2 == 0;
        require(!isName || majorType == TEXT, "a CBOR map has a key that is not text");
        require(argument >= 0 || majorType == UNSIGNED || firstByte == FLOAT64, "a CBOR argument is out of range");
        if (typedArray != null) {
            require(majorType == BYTES && argument % typedArray.elementBytes == 0, "a typed array is malformed");
            missingContentBytes = argument;
            beginContainer(false, argument / typedArray.elementBytes);
            typedArray = argument == 0 ? null : typedArray;
            return;
        }
        switch (majorType) {
            case TEXT -> {
                missingContentBytes = argument;
                if (argument == 0) {
                    readText(EMPTY, 0, 0);
                }
            }
            case ARRAY -> beginContainer(false, argument);
            case MAP -> {
                require(argument <= Integer.MAX_VALUE, "a CBOR map is too large");
                beginContainer(true, 2 * argument);
            }
            case TAG -> typedArray = TypedArray.ofTag(argument);
            default -> {
                reportScalar(majorType);
                endItem();
            }
        }
    }

    private void reportScalar(int majorType) {
        if (majorType == UNSIGNED) {
            sink.unsigned(argument);
        } else if (majorType == NEGATIVE) {
            sink.integer(-1 - argument);
        } else {
            switch (firstByte) {
                case FALSE, TRUE -> sink.bool(firstByte == TRUE);
                case NULL -> sink.nullValue();
                case FLOAT16 -> TypedArray.FLOAT16.report(argument, sink);
                case FLOAT32 -> TypedArray.FLOAT32.report(argument, sink);
                case FLOAT64 -> TypedArray.FLOAT64.report(argument, sink);
                default -> throw new InvalidJsonException("CBOR item " + firstByte + " is not a JSON value");
            }
        }
    }

    private void readText(byte[] bytes, int offset, int length) {
        validator.check(bytes, offset, length);
        missingContentBytes -= length;
        if (missingContentBytes > 0) {
            sink.stringPart(bytes, offset, length);
            return;
        }
        validator.finish();
        sink.string(bytes, offset, length);
        endItem();
    }

    private void readElement(TypedArray type, int b) {
        element |= (long) b << (Byte.SIZE * elementBytes++);
        if (--missingContentBytes == 0) {
            typedArray = null;
        }
        if (elementBytes == type.elementBytes) {
            type.report(element, sink);
            element = 0;
            elementBytes = 0;
            endItem();
        }
    }

    private void beginContainer(boolean isObject, long items) {
        require(depth < JsonSink.MAX_DEPTH, InvalidJsonException.TOO_DEEP);
        if (isObject) {
            sink.beginObject();
        } else {
            sink.beginArray();
        }
        if (items == 0) {
            sink.end();
            endItem();
        } else {
            isMap[depth] = isObject;
            missingItems[depth++] = items;
        }
    }

    /// Counts a complete item, which may complete its containers in turn.
    private void endItem() {
        while (depth > 0 && --missingItems[depth - 1] == 0) {
            depth--;
            sink.end();
        }
        isComplete = depth == 0;
    }

    private static void require(boolean isValid, String reason) {
        if (!isValid) {
            throw new InvalidJsonException(reason);
        }
    }
}
