package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// The payload of FUNCTION DUMP and FUNCTION RESTORE: function libraries in RDB format, followed by the same footer as
/// a [DumpPayload].
public final class LibrariesPayload {
    /// Receives each decoded library.
    @FunctionalInterface
    public interface LibrarySink {
        /// Receives the source code of one library in the payload.
        ///
        /// @throws RdbFormatException if the library is rejected
        void library(byte[] source) throws RdbFormatException;
    }

    private LibrariesPayload() {}

    /// Serializes the libraries as a FUNCTION DUMP payload.
    ///
    /// @param compressesStrings whether to compress the source code if that saves space
    public static byte[] write(List<byte[]> sources, boolean compressesStrings) {
        RdbOutput out = new RdbOutput(compressesStrings);
        for (byte[] source : sources) {
            LibraryRecord.write(out, source);
        }
        out.oneByte(RdbWriter.VERSION);
        out.oneByte(RdbWriter.VERSION >>> Byte.SIZE);
        Crc64 checksum = new Crc64();
        checksum.update(out.buffer(), 0, out.size());
        out.fixed8(checksum.value());
        return Arrays.copyOf(out.buffer(), out.size());
    }

    /// Whether the payload's checksum is valid and its RDB version is no newer than that of Redis 7.0.
    public static boolean isValid(byte[] bytes) {
        return DumpPayload.isValid(ByteBuffer.wrap(bytes));
    }

    /// Whether the checksum is valid and this server can read the RDB version. See [DumpPayload#isValidForAnyVersion].
    public static boolean isValidForAnyVersion(byte[] bytes) {
        return DumpPayload.isValidForAnyVersion(ByteBuffer.wrap(bytes));
    }

    /// Whether the payload comes from FUNCTION DUMP rather than from DUMP: it is empty or starts with a function
    /// library. Its footer must already have been validated.
    public static boolean isOfLibraries(byte[] bytes) {
        return bytes.length == DumpPayload.FOOTER_BYTES || (bytes[0] & 0xff) == RdbOpcode.LIBRARY;
    }

    /// Reads a payload whose footer has been validated.
    ///
    /// @throws RdbFormatException if it contains anything but libraries, or the callback rejects a library
    public static void read(byte[] bytes, LibrarySink sink) throws RdbFormatException {
        int end = bytes.length - DumpPayload.FOOTER_BYTES;
        RdbInput in = new RdbInput();
        in.feed(bytes, 0, end);
        LibraryRecord record = new LibraryRecord(sink);
        while (in.offset() < end) {
            if (!in.read(Token.BYTE) || in.number() != RdbOpcode.LIBRARY) {
                throw new RdbFormatException(in.offset() - 1, "a function library", RdbInput.hex((int) in.number()));
            }
            Token expected = record.begin();
            while (expected != Token.END) {
                if (!in.read(expected)) {
                    throw new RdbFormatException(in.offset(), "the rest of a library", "the end");
                }
                expected = record.take(in);
            }
        }
    }
}
