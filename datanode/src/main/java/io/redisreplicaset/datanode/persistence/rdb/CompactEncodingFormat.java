package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.text.FloatText;

/// Decodes compact encodings such as listpacks ([CompactEncodingReader]), in which Redis and Valkey write small
/// collections.
final class CompactEncodingFormat {
    private static final long MAX_ELEMENTS = Integer.MAX_VALUE;

    private CompactEncodingFormat() {}

    static void requireElements(long count, RdbInput in) throws RdbFormatException {
        if (count < 0 || count > MAX_ELEMENTS) {
            throw new RdbFormatException(
                    in.offset(), "at most " + MAX_ELEMENTS + " elements", Long.toUnsignedString(count));
        }
    }

    static double number(double score, RdbInput in) throws RdbFormatException {
        if (Double.isNaN(score)) {
            throw new RdbFormatException(in.offset(), "a score", "NaN");
        }
        return score;
    }

    static final class Decoder extends ValueDecoder {
        private final RdbVisitor visitor;
        private final RdbVisitor.Kind kind;
        private final CompactEncodingReader.Format format;
        private final RdbString element = new RdbString();

        Decoder(RdbVisitor visitor, RdbVisitor.Kind kind, CompactEncodingReader.Format format) {
            this.visitor = visitor;
            this.kind = kind;
            this.format = format;
        }

        @Override
        public Token begin() {
            return Token.STRING;
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            RdbVisitor.Elements sink = visitor.elements(database, key, kind, expireAtMillis);
            CheckedByteReader bytes = new CheckedByteReader(in.string(), in.offset());
            CompactEncodingReader reader = format.of(bytes);
            while (reader.next(element)) {
                sink.next(element);
                if (kind == RdbVisitor.Kind.LIST || kind == RdbVisitor.Kind.SET) {
                    continue;
                }
                if (!reader.next(element)) {
                    throw bytes.corrupt("a score or a value for each element", "the end of the value");
                }
                if (kind == RdbVisitor.Kind.HASH) {
                    sink.next(element);
                } else {
                    double score = FloatText.parse(element.array(), element.offset(), element.length());
                    sink.score(number(score, in));
                }
            }
            element.clear();
            sink.end();
            return Token.END;
        }
    }
}
