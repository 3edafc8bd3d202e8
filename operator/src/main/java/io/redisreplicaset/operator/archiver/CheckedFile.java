package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.MissingKeyException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reads the content of a base or a segment, and checks the stored bytes against their checksum. A restore and
/// `rrs archive verify` thus agree on what is damaged.
///
/// @param name the path in the stream's directory
/// @param checksum the file's SHA-256 in hex, or its first digits
record CheckedFile(StreamDirectory stream, String name, String checksum) {
    private static final int BUFFER_BYTES = 64 * 1024;

    interface Reader {
        /// @throws ProtocolException if the content is invalid
        void read(InputStream content) throws IOException;
    }

    /// Like [#read], with the decompressed commands as the content.
    static void readSegment(StreamDirectory stream, Segment segment, FetchAhead.Source file, Reader reader)
            throws IOException {
        new CheckedFile(stream, segment.path(), segment.checksum()).read(file, compressed -> {
            // Ends the inflater, whose memory is off the heap. The caller still needs the rest of the file.
            try (InputStream commands = new GZIPInputStream(compressed, BUFFER_BYTES) {
                @Override
                public void close() {
                    inf.end();
                }
            }) {
                reader.read(commands);
            }
        });
    }

    /// Passes the decrypted content to a reader, which must discard its work if this fails.
    ///
    /// @throws DamagedFileException if the file is missing, has changed or is invalid
    /// @throws MissingKeyException if it matches its checksum, but no key fits
    void read(FetchAhead.Source file, Reader reader) throws IOException {
        String path = stream.path() + name;
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream stored = new DigestInputStream(file.open(), digest)) {
            try {
                InputStream content = stream.keys().decrypt(path, stored);
                reader.read(content);
                content.transferTo(OutputStream.nullOutputStream());
            } catch (MissingKeyException encrypted) {
                requireChecksum(stored, digest);
                throw encrypted;
            }
            requireChecksum(stored, digest);
        } catch (ZipException | EOFException | ProtocolException corrupt) {
            throw new DamagedFileException(
                    path + " is damaged: " + Objects.toString(corrupt.getMessage(), "it is truncated"));
        }
    }

    private void requireChecksum(InputStream rest, MessageDigest digest) throws IOException {
        rest.transferTo(OutputStream.nullOutputStream());
        String got = HexFormat.of().formatHex(digest.digest()).substring(0, checksum.length());
        if (!got.equals(checksum)) {
            throw new ProtocolException("expected the checksum " + checksum + ", got " + got);
        }
    }
}
