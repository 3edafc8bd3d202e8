package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// A snapshot that is being written under a temporary name.
///
/// ```
///   write… --> commit     the file of that name is the new one, and stays so after a power cut
///        '---> discard    the file of that name is the one before
/// ```
/// Every method waits for the disk. Belongs to one thread.
public final class SnapshotFile {
    private final Path temporary;
    private final Path target;
    private final FileChannel channel;
    private final WriteBehind behind;
    private long length;

    private SnapshotFile(Path temporary, Path target, FileChannel channel) {
        this.temporary = temporary;
        this.target = target;
        this.channel = channel;
        this.behind = new WriteBehind(temporary, channel);
    }

    /// @throws IOException the message says which file, and why
    static SnapshotFile create(Path temporary, Path target) throws IOException {
        try {
            return new SnapshotFile(
                    temporary,
                    target,
                    FileChannel.open(
                            temporary,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.WRITE));
        } catch (IOException refused) {
            throw new IOException("can't open " + temporary + ": " + DiskReason.of(refused), refused);
        }
    }

    Path temporary() {
        return temporary;
    }

    /// Writes a block and releases it.
    ///
    /// @throws IOException the message says which file, and why; the snapshot can only be discarded then
    public void write(ByteBuf block) throws IOException {
        try {
            while (block.isReadable()) {
                length += block.readBytes(channel, block.readableBytes());
            }
            behind.wrote(length);
        } catch (IOException refused) {
            throw new IOException("can't write " + temporary + ": " + DiskReason.of(refused), refused);
        } finally {
            block.release();
        }
    }

    /// Makes the disk keep what was written; only its name is left to do then.
    ///
    /// @throws IOException the message says what failed; the snapshot is discarded
    void sync() throws IOException {
        try {
            channel.force(true);
            behind.stored();
        } catch (IOException refused) {
            discard();
            throw new IOException("can't fsync " + temporary + ": " + DiskReason.of(refused), refused);
        }
    }

    private void close() {
        behind.close();
        try {
            channel.close();
        } catch (IOException alreadyBroken) {
            // What had to be on the disk was fsynced before.
        }
    }

    /// Puts the snapshot in place of the one before.
    ///
    /// @throws IOException the message says what failed; the snapshot is discarded
    public void commit() throws IOException {
        sync();
        close();
        try {
            rename(temporary, target);
        } catch (IOException refused) {
            discard();
            throw refused;
        }
    }

    /// Gives a file that is on the disk another name, which outlasts a power cut.
    static void rename(Path temporary, Path target) throws IOException {
        try {
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException refused) {
            throw new IOException("can't move " + temporary + " to " + target + ": " + DiskReason.of(refused), refused);
        }
        syncFolder(target);
    }

    /// Makes the disk keep the new name.
    private static void syncFolder(Path target) throws IOException {
        try {
            FolderNames.sync(folderOf(target));
        } catch (IOException refused) {
            throw new IOException("can't fsync the folder of " + target + ": " + DiskReason.of(refused), refused);
        }
    }

    private static Path folderOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IllegalArgumentException("wanted a file in a folder, got " + file);
        }
        return folder;
    }

    /// Removes what was written. A file that can't be removed is removed at the next start.
    public void discard() {
        close();
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException stays) {
            temporary.toFile().deleteOnExit();
        }
    }
}
