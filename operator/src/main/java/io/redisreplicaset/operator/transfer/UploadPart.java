package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.Set;
import java.util.UUID;

/// The next bytes of a file that is uploaded, kept so that a request can be repeated.
sealed interface UploadPart extends Closeable {
    /// The most that a part takes of the heap, and the size of the parts of all but the largest files.
    int HEAP_BYTES = 8 * 1024 * 1024;

    int bytes();

    byte[] md5();

    /// Reads the part from its beginning.
    InputStream open();

    @Override
    default void close() throws IOException {}

    /// The bytes from `from` to `to` of a file of `fileBytes`.
    record Range(long from, long to, long fileBytes) {
        static Range of(long from, int partBytes, long fileBytes) {
            return new Range(from, Math.min(from + partBytes, fileBytes), fileBytes);
        }

        int bytes() {
            return Math.toIntExact(to - from);
        }

        private void fill(InputStream content, byte[] into, int length, long done) throws IOException {
            int read = content.readNBytes(into, 0, length);
            if (read < length) {
                throw new EOFException(
                        "the snapshot was truncated after " + (from + done + read) + " of " + fileBytes + " bytes");
            }
        }
    }

    /// @param scratch the directory for a part of more than [#HEAP_BYTES]
    static UploadPart read(InputStream content, Range range, Path scratch) throws IOException {
        return range.bytes() <= HEAP_BYTES ? OnHeap.read(content, range) : OnDisk.read(content, range, scratch);
    }

    final class OnHeap implements UploadPart {
        private final byte[] content;

        private OnHeap(byte[] content) {
            this.content = content;
        }

        static OnHeap read(InputStream content, Range range) throws IOException {
            byte[] part = new byte[range.bytes()];
            range.fill(content, part, part.length, 0);
            return new OnHeap(part);
        }

        byte[] array() {
            return content;
        }

        @Override
        public int bytes() {
            return content.length;
        }

        @Override
        public byte[] md5() {
            return Digests.create("MD5").digest(content);
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(content);
        }
    }

    /// A part in a file that is unlinked as soon as it is open, so that a killed process leaves nothing behind.
    final class OnDisk implements UploadPart {
        private static final int BLOCK_BYTES = 64 * 1024;

        private final FileChannel file;
        private final int bytes;
        private final byte[] md5;

        private OnDisk(FileChannel file, int bytes, byte[] md5) {
            this.file = file;
            this.bytes = bytes;
            this.md5 = md5;
        }

        private static OnDisk read(InputStream content, Range range, Path scratch) throws IOException {
            FileChannel file = create(scratch);
            try {
                MessageDigest digest = Digests.create("MD5");
                byte[] block = new byte[BLOCK_BYTES];
                for (int done = 0; done < range.bytes(); done += BLOCK_BYTES) {
                    int length = Math.min(BLOCK_BYTES, range.bytes() - done);
                    range.fill(content, block, length, done);
                    digest.update(block, 0, length);
                    append(file, ByteBuffer.wrap(block, 0, length), scratch);
                }
                return new OnDisk(file, range.bytes(), digest.digest());
            } catch (IOException | RuntimeException failed) {
                file.close();
                throw failed;
            }
        }

        private static FileChannel create(Path scratch) throws IOException {
            try {
                return FileChannel.open(
                        scratch.resolve("upload-" + UUID.randomUUID()),
                        Set.of(
                                StandardOpenOption.CREATE_NEW,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            } catch (IOException failed) {
                throw unusable(scratch, failed);
            }
        }

        private static void append(FileChannel file, ByteBuffer block, Path scratch) throws IOException {
            try {
                while (block.hasRemaining()) {
                    file.write(block);
                }
            } catch (IOException failed) {
                throw unusable(scratch, failed);
            }
        }

        private static IOException unusable(Path scratch, IOException failed) {
            return new IOException(
                    "--scratch: cannot buffer an upload part in " + scratch + ": " + PlainReason.of(failed), failed);
        }

        @Override
        public int bytes() {
            return bytes;
        }

        @Override
        public byte[] md5() {
            return md5.clone();
        }

        @Override
        public InputStream open() {
            return new InputStream() {
                private long position;

                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
                }

                @Override
                public int read(byte[] into, int from, int length) throws IOException {
                    int read = file.read(ByteBuffer.wrap(into, from, length), position);
                    position += Math.max(read, 0);
                    return read;
                }
            };
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
