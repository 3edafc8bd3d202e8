package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.util.List;

/// Skips an array of Redis 8.8, so that a check can go on to the keys after it.
///
/// ```
///     elements, has a cursor, [ cursor ], ( index, tag, value )…
/// ```
final class ArrayRecord implements RdbRecord {
    /// The value that follows each tag: a string, an integer, a double, a short string.
    private static final List<Token> VALUE_BY_TAG = List.of(Token.STRING, Token.FIXED_8, Token.FIXED_8, Token.STRING);

    private enum Part {
        COUNT,
        HAS_CURSOR,
        CURSOR,
        INDEX,
        TAG,
        VALUE
    }

    private Part part = Part.COUNT;
    private long elements;

    @Override
    public Token begin() {
        return number(Part.COUNT);
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        return switch (part) {
            case COUNT -> {
                elements = in.number();
                CompactEncodingFormat.requireElements(elements, in);
                yield number(Part.HAS_CURSOR);
            }
            case HAS_CURSOR -> in.number() == 0 ? nextElement() : number(Part.CURSOR);
            case CURSOR, VALUE -> nextElement();
            case INDEX -> number(Part.TAG);
            case TAG -> value(in);
        };
    }

    private Token number(Part next) {
        part = next;
        return Token.LENGTH;
    }

    private Token nextElement() {
        return elements-- > 0 ? number(Part.INDEX) : Token.END;
    }

    private Token value(RdbInput in) throws RdbFormatException {
        long tag = in.number();
        if (tag < 0 || tag >= VALUE_BY_TAG.size()) {
            throw new RdbFormatException(in.offset() - 1, "an array tag from 0 to 3", Long.toUnsignedString(tag));
        }
        part = Part.VALUE;
        return VALUE_BY_TAG.get((int) tag);
    }
}
