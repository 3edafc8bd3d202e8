package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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
    private final Volume volume;
    private final Volume.OpenFile file;
    private final WriteBehind behind;
    private long length;

    private SnapshotFile(Volume volume, Path temporary, Path target, Volume.OpenFile file) {
        this.temporary = temporary;
        this.target = target;
        this.volume = volume;
        this.file = file;
        this.behind = new WriteBehind(temporary, file);
    }

    /// @throws IOException the message says which file, and why
    static SnapshotFile create(Volume volume, Path temporary, Path target) throws IOException {
        try {
            return new SnapshotFile(volume, temporary, target, volume.openEmpty(temporary));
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
            file.write(block.nioBuffer(), length);
            length += block.readableBytes();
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
            file.sync();
            behind.stored();
        } catch (IOException refused) {
            discard();
            throw new IOException("can't fsync " + temporary + ": " + DiskReason.of(refused), refused);
        }
    }

    private void close() {
        behind.close();
        file.close();
    }

    /// Puts the snapshot in place of the one before.
    ///
    /// @throws IOException the message says what failed; the snapshot is discarded
    public void commit() throws IOException {
        sync();
        close();
        try {
            rename(volume, temporary, target);
        } catch (IOException refused) {
            discard();
            throw refused;
        }
    }

    /// Gives a file that is on the disk another name, which outlasts a power cut.
    static void rename(Volume volume, Path temporary, Path target) throws IOException {
        try {
            volume.rename(temporary, target);
        } catch (IOException refused) {
            throw new IOException("can't move " + temporary + " to " + target + ": " + DiskReason.of(refused), refused);
        }
        syncFolder(volume, target);
    }

    /// Makes the disk keep the new name.
    private static void syncFolder(Volume volume, Path target) throws IOException {
        try {
            volume.syncFolder(folderOf(target));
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
