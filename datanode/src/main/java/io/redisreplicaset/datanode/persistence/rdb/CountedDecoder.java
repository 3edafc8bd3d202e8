package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;

/// Base class for decoding a value stored as an element count followed by the elements.
abstract class CountedDecoder extends ValueDecoder {
    private final RdbVisitor visitor;
    private final RdbVisitor.Kind kind;
    private long left;

    /// The callback that receives each element of the collection being decoded.
    RdbVisitor.Elements sink = RdbVisitor.Elements.DISCARD;

    /// The most recently requested token.
    Token expected = Token.END;

    CountedDecoder(RdbVisitor visitor, RdbVisitor.Kind kind) {
        this.visitor = visitor;
        this.kind = kind;
    }

    final Token next(Token token) {
        expected = token;
        return token;
    }

    /// Starts decoding a collection whose element count has just been read.
    ///
    /// @param parts how often [#nextElement] is called per element, for example twice for a hash's field and value
    final void count(RdbInput in, int parts) throws RdbFormatException {
        long elements = in.number();
        CompactEncodingFormat.requireElements(elements, in);
        sink = visitor.elements(database, key, kind, expireAtMillis);
        left = Math.multiplyExact(elements, parts);
    }

    /// Requests the first token of the next element, or ends the value if no elements remain.
    final Token nextElement(Token first) throws RdbFormatException {
        if (left > 0) {
            left--;
            return next(first);
        }
        sink.end();
        return Token.END;
    }
}
