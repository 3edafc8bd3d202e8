package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.StoredBytes;
import org.jspecify.annotations.Nullable;

/// Reads and writes string values, each of which is a single RDB token.
final class StringFormat {
    private StringFormat() {}

    static @Nullable ValueContinuation write(StoredString value, RdbOutput out) {
        if (value.isNumber()) {
            out.integerString(value.number());
            return null;
        }
        return writeBytes(value, out);
    }

    /// Writes a string value, or only the length of one that exceeds a chunk.
    ///
    /// @return the unwritten remainder, or null if the value is complete
    static @Nullable ValueContinuation writeBytes(StoredBytes value, RdbOutput out) {
        int length = value.length();
        if (length > RdbOutput.MAX_CHUNK_BYTES) {
            out.length(length);
            return new Rest(value, length);
        }
        out.string(value);
        return null;
    }

    /// Writes a long string in chunks. It stays uncompressed: compression cannot be chunked, and would take too long in
    /// one step.
    private static final class Rest implements ValueContinuation {
        private final StoredBytes value;
        private final int length;
        private int written;

        Rest(StoredBytes value, int length) {
            this.value = value;
            this.length = length;
        }

        @Override
        public boolean write(RdbOutput out, int maxBytes) {
            int part = Math.min(maxBytes, length - written);
            out.raw(value, written, part);
            written += part;
            return written == length;
        }
    }

    static final class Decoder extends ValueDecoder {
        private final RdbVisitor visitor;
        private RdbVisitor.@Nullable Parts parts;

        Decoder(RdbVisitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public Token begin() {
            parts = null;
            return Token.STRING_OR_PART;
        }

        @Override
        public Token take(RdbInput in) throws RdbFormatException {
            RdbVisitor.Parts sink = parts;
            if (sink == null && in.stringLength() <= RdbInput.LONG_BYTES) {
                visitor.string(database, key, in.string(), expireAtMillis);
                return Token.END;
            }
            if (sink == null) {
                sink = visitor.longString(database, key, in.stringLength(), expireAtMillis);
                parts = sink;
            }
            sink.next(in.string());
            if (!in.isLastPart()) {
                return Token.STRING_OR_PART;
            }
            sink.end();
            return Token.END;
        }
    }
}
