package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.ElementIterator;
import org.jspecify.annotations.Nullable;

/// The plain RDB encoding of collections: a count followed by the elements. This server writes it because every version
/// of every peer can read it.
final class ElementsFormat {
    /// Old RDB files store a sorted set score as a length byte followed by text. This length means NaN, and the
    /// next two mean positive and negative infinity.
    private static final int NOT_A_NUMBER = 253;

    private static final int INFINITY = 254;
    private static final int MINUS_INFINITY = 255;

    private ElementsFormat() {}

    /// Starts writing a collection: its count, then its elements.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(ElementIterator elements, RdbType type, RdbOutput out) {
        out.length(elements.size());
        return new Rest(elements, type).begin(out);
    }

    private static final class Rest extends CollectionContinuation {
        private final ElementIterator elements;
        private final RdbType type;

        Rest(ElementIterator elements, RdbType type) {
            this.elements = elements;
            this.type = type;
        }

        @Override
        boolean writeNext(RdbOutput out) {
            if (!elements.next()) {
                return false;
            }
            if (string(elements.storedElement(), out)) {
                writeValue(out);
            } else {
                afterLongString(this::writeValue);
            }
            return true;
        }

        private void writeValue(RdbOutput out) {
            if (type == RdbType.HASH) {
                string(elements.storedValue(), out);
            } else if (type == RdbType.ZSET_2) {
                out.fixed8(Double.doubleToRawLongBits(elements.score()));
            }
        }
    }

    static final class Decoder extends CountedDecoder {
        private final RdbVisitor.Kind kind;
        private final RdbType type;
        private byte[] score = {};
        private int scoreLeft;

        Decoder(RdbVisitor visitor, RdbVisitor.Kind kind, RdbType type) {
            super(visitor, kind);
            this.kind = kind;
            this.type = type;
        }

        @Override
        public Token begin() {
            return next(Token.LENGTH);
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            if (expected == Token.LENGTH) {
                count(in, kind == RdbVisitor.Kind.HASH ? 2 : 1);
                return nextElement(Token.STRING);
            }
            switch (expected) {
                case STRING -> {
                    sink.next(in.string());
                    if (kind == RdbVisitor.Kind.SORTED_SET) {
                        scoreLeft = -1;
                        return next(type == RdbType.ZSET ? Token.BYTE : Token.FIXED_8);
                    }
                }
                case FIXED_8 -> sink.score(CompactEncodingFormat.number(Double.longBitsToDouble(in.number()), in));
                default -> {
                    if (!takeText((int) in.number(), in)) {
                        return Token.BYTE;
                    }
                }
            }
            return nextElement(Token.STRING);
        }

        /// Consumes one byte of a score in the format before Redis 4: a length byte followed by text.
        ///
        /// @return whether the score is complete
        private boolean takeText(int next, RdbInput in) throws RdbFormatException {
            if (scoreLeft < 0) {
                switch (next) {
                    case 0, NOT_A_NUMBER -> CompactEncodingFormat.number(Double.NaN, in);
                    case INFINITY -> sink.score(Double.POSITIVE_INFINITY);
                    case MINUS_INFINITY -> sink.score(Double.NEGATIVE_INFINITY);
                    default -> {
                        score = new byte[next];
                        scoreLeft = next;
                        return false;
                    }
                }
                return true;
            }
            score[score.length - scoreLeft--] = (byte) next;
            if (scoreLeft > 0) {
                return false;
            }
            sink.score(CompactEncodingFormat.number(FloatText.parse(score), in));
            return true;
        }
    }
}
