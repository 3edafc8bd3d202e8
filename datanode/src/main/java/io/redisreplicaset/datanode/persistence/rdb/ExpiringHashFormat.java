package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor.Elements;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor.Kind;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.HashValue;
import org.jspecify.annotations.Nullable;

/// The RDB encodings of hashes with field TTLs. This server writes the first one.
///
/// ```
///   Redis since 7.4:    8 bytes earliest expiry | number of fields
///                       | for each: 0, or expiry - earliest + 1 | field | value
///   Redis, listpack:    8 bytes earliest expiry | listpack: field, value, expiry or 0, and so on
///   Valkey since 9.0:   number of fields | for each: field | value | 8 bytes expiry, or -1
/// ```
final class ExpiringHashFormat {
    /// The latest possible expiry time of a hash field, in Unix milliseconds. Redis stores it in 48 bits.
    private static final long LATEST = (1L << 48) - 1;

    private ExpiringHashFormat() {}

    /// Starts writing a hash with field TTLs, in the format of Redis 7.4.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation write(StoredKey key, RdbOutput out) {
        ElementIterator fields = key.elements();
        long first = key.firstFieldExpiry();
        out.fixed8(first);
        out.length(fields.size());
        return new Rest(fields, first).begin(out);
    }

    private static final class Rest extends CollectionContinuation {
        private final ElementIterator fields;
        private final long first;

        Rest(ElementIterator fields, long first) {
            this.fields = fields;
            this.first = first;
        }

        @Override
        boolean writeNext(RdbOutput out) {
            if (!fields.next()) {
                return false;
            }
            long time = fields.time();
            out.length(time == HashValue.NO_TTL ? 0 : time - first + 1);
            string(fields.storedElement(), out, to -> string(fields.storedValue(), to));
            return true;
        }
    }

    /// Passes the last field's expiry time, if any, to the visitor.
    private static void emitExpiry(long time, Elements receiver, RdbInput in) throws RdbFormatException {
        if (time < 0 || time > LATEST) {
            throw new RdbFormatException(in.offset(), "an expiry time of at most 48 bits", Long.toUnsignedString(time));
        }
        if (time != HashValue.NO_TTL) {
            receiver.time(time);
        }
    }

    /// Decodes a hash with field TTLs that is stored field by field. Redis uses this format for large hashes, and
    /// this server uses it for all sizes.
    static final class Decoder extends CountedDecoder {
        private boolean isCounted;
        private boolean hasField;
        private long first;
        private long time;

        Decoder(RdbVisitor visitor) {
            super(visitor, Kind.HASH);
        }

        @Override
        public Token begin() {
            isCounted = false;
            return next(Token.FIXED_8);
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            if (expected == Token.FIXED_8) {
                first = in.number();
                return next(Token.LENGTH);
            }
            if (!isCounted) {
                isCounted = true;
                count(in, 1);
                return nextElement(Token.LENGTH);
            }
            if (expected == Token.LENGTH) {
                time = in.number() == 0 ? HashValue.NO_TTL : first + in.number() - 1;
                hasField = false;
                return next(Token.STRING);
            }
            sink.next(in.string());
            if (!hasField) {
                hasField = true;
                return Token.STRING;
            }
            emitExpiry(time, sink, in);
            return nextElement(Token.LENGTH);
        }
    }

    /// Decodes the listpack encoding that Redis uses for small hashes with field TTLs.
    static final class ListpackHashDecoder extends ValueDecoder {
        private final RdbVisitor visitor;
        private final RdbString element = new RdbString();
        private boolean hasTime;

        ListpackHashDecoder(RdbVisitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public Token begin() {
            hasTime = false;
            return Token.FIXED_8;
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            if (!hasTime) {
                hasTime = true; // ignore the header's earliest expiry time, since each field has its own
                return Token.STRING;
            }
            Elements receiver = visitor.elements(database, key, Kind.HASH, expireAtMillis);
            CheckedByteReader bytes = new CheckedByteReader(in.string(), in.offset());
            CompactEncodingReader listpack = new ListpackDecoder(bytes);
            while (listpack.next(element)) {
                receiver.next(element);
                if (!listpack.next(element)) {
                    throw bytes.corrupt("a value for each field", "the end of the listpack");
                }
                receiver.next(element);
                if (!listpack.next(element) || !element.isNumber()) {
                    throw bytes.corrupt("an expiry time after each value", "something else");
                }
                emitExpiry(element.number(), receiver, in);
            }
            receiver.end();
            return Token.END;
        }
    }

    static final class ValkeyDecoder extends CountedDecoder {
        private boolean hasField;

        ValkeyDecoder(RdbVisitor visitor) {
            super(visitor, Kind.HASH);
        }

        @Override
        public Token begin() {
            return next(Token.LENGTH);
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            if (expected == Token.LENGTH) {
                count(in, 1);
                return nextField();
            }
            if (expected == Token.STRING) {
                sink.next(in.string());
                if (hasField) {
                    return next(Token.FIXED_8);
                }
                hasField = true;
                return Token.STRING;
            }
            // Valkey allows later times than Redis, whose limit lies in the year 10889.
            emitExpiry(in.number() == -1 ? HashValue.NO_TTL : Math.min(in.number(), LATEST), sink, in);
            return nextField();
        }

        private Token nextField() throws RdbFormatException {
            hasField = false;
            return nextElement(Token.STRING);
        }
    }
}
