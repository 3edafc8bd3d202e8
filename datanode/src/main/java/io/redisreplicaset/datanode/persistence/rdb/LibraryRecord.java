package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.io.ByteArrayOutputStream;

/// The RDB record that holds a function library's source code.
final class LibraryRecord implements RdbRecord {
    /// Longer source code is rejected, so that it cannot exhaust the heap.
    private static final int MAX_SOURCE_BYTES = 16 * 1024 * 1024;

    private final LibrariesPayload.LibrarySink sink;
    private final ByteArrayOutputStream source = new ByteArrayOutputStream(0);

    LibraryRecord(LibrariesPayload.LibrarySink sink) {
        this.sink = sink;
    }

    static void write(RdbOutput out, byte[] source) {
        out.oneByte(RdbOpcode.LIBRARY);
        out.string(source, 0, source.length);
    }

    @Override
    public Token begin() {
        source.reset();
        return Token.STRING_OR_PART;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        if (in.stringLength() > MAX_SOURCE_BYTES) {
            throw new RdbFormatException(
                    in.offset(),
                    "a function library of at most " + MAX_SOURCE_BYTES + " bytes",
                    in.stringLength() + " bytes");
        }
        RdbString part = in.string();
        source.write(part.array(), part.offset(), part.length());
        if (!in.isLastPart()) {
            return Token.STRING_OR_PART;
        }
        byte[] whole = source.toByteArray();
        source.reset();
        sink.library(whole);
        return Token.END;
    }
}
