package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.persistence.aof.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/// One AOF file, as found on disk.
///
/// @param writtenBytes the length without trailing zeros: after a power loss, some file systems keep a file's new
///     length but not its new data
/// @param beginsWithSnapshot whether the file starts with an RDB preamble, which commands may follow
public record AofPart(Path directory, String name, long bytes, long writtenBytes, boolean beginsWithSnapshot) {
    private static final int BLOCK_BYTES = 8192;

    static AofPart find(Path directory, String name) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(name), StandardOpenOption.READ)) {
            String head = new String(read(file, 0, (int) Math.min(6, file.size())), StandardCharsets.ISO_8859_1);
            return new AofPart(
                    directory,
                    name,
                    file.size(),
                    withoutZeros(file),
                    head.startsWith("REDIS") || head.equals("VALKEY"));
        } catch (IOException refused) {
            throw new IOException(name + " can't be read: " + DiskErrorText.of(refused), refused);
        }
    }

    public boolean isNamedAsRdbBase() {
        return name.endsWith(Manifest.RDB_BASE);
    }

    public boolean isNamedAsIncrement() {
        return name.endsWith(Manifest.INCREMENT);
    }

    /// Reads the file from `offset` to its end, and passes each chunk to `taker`. The calling thread waits for the
    /// disk.
    public void readFrom(long offset, Consumer<byte[]> taker) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(name), StandardOpenOption.READ)) {
            for (long from = offset; from < bytes; from += BLOCK_BYTES) {
                taker.accept(read(file, from, (int) Math.min(BLOCK_BYTES, bytes - from)));
            }
        }
    }

    private static long withoutZeros(FileChannel file) throws IOException {
        for (long end = file.size(); end > 0; end -= BLOCK_BYTES) {
            long from = Math.max(0, end - BLOCK_BYTES);
            byte[] block = read(file, from, (int) (end - from));
            for (int i = block.length - 1; i >= 0; i--) {
                if (block[i] != 0) {
                    return from + i + 1;
                }
            }
        }
        return 0;
    }

    private static byte[] read(FileChannel file, long from, int count) throws IOException {
        byte[] bytes = new byte[count];
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            if (file.read(rest, from + rest.position()) < 0) {
                throw new IOException("the file was truncated while being read");
            }
        }
        return bytes;
    }
}
