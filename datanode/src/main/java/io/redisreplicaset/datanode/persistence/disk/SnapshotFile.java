package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An RDB file that is being written under a temporary name.
///
/// ```
///   write… --> commit     durably replaces the target file
///        '---> discard    leaves the target file unchanged
/// ```
/// Every method blocks on disk I/O. Not thread-safe.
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

    /// Opens an empty temporary file that replaces `target` on commit.
    ///
    /// @throws IOException with a message that names the file and the cause
    static SnapshotFile create(Volume volume, Path temporary, Path target) throws IOException {
        try {
            return new SnapshotFile(volume, temporary, target, volume.openEmpty(temporary));
        } catch (IOException refused) {
            throw new IOException("can't open " + temporary + ": " + DiskErrorText.of(refused), refused);
        }
    }

    Path temporary() {
        return temporary;
    }

    /// Removes the name of a file that will not be committed. It stays writable, and does not outlive the process.
    void unlink() throws IOException {
        behind.openDescriptor();
        Files.deleteIfExists(temporary);
    }

    /// Writes a block and releases it.
    ///
    /// @throws IOException with the file name and the cause; the caller must then discard the snapshot
    public void write(ByteBuf block) throws IOException {
        try {
            file.write(block.nioBuffer(), length);
            length += block.readableBytes();
            behind.wrote(length);
        } catch (IOException refused) {
            throw new IOException("can't write " + temporary + ": " + DiskErrorText.of(refused), refused);
        } finally {
            block.release();
        }
    }

    /// Fsyncs the content, so that only the rename remains to be done.
    ///
    /// @throws IOException if the fsync fails; the snapshot is discarded
    void sync() throws IOException {
        try {
            file.sync();
            behind.stored();
        } catch (IOException refused) {
            discard();
            throw new IOException("can't fsync " + temporary + ": " + DiskErrorText.of(refused), refused);
        }
    }

    private void close() {
        behind.close();
        file.close();
    }

    /// Fsyncs the snapshot and renames it over the previous one.
    ///
    /// @throws IOException naming the step that failed; the snapshot is discarded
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

    /// Durably renames a file that has already been fsynced.
    static void rename(Volume volume, Path temporary, Path target) throws IOException {
        try {
            volume.rename(temporary, target);
        } catch (IOException refused) {
            throw new IOException(
                    "can't move " + temporary + " to " + target + ": " + DiskErrorText.of(refused), refused);
        }
        syncDirectory(volume, target);
    }

    /// Fsyncs the directory to make the rename durable.
    private static void syncDirectory(Volume volume, Path target) throws IOException {
        try {
            volume.syncDirectory(directoryOf(target));
        } catch (IOException refused) {
            throw new IOException("can't fsync the directory of " + target + ": " + DiskErrorText.of(refused), refused);
        }
    }

    private static Path directoryOf(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IllegalArgumentException("expected a file in a directory, got " + file);
        }
        return directory;
    }

    /// Deletes the temporary file. If that fails, the next startup deletes it.
    public void discard() {
        close();
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException stays) {
            temporary.toFile().deleteOnExit();
        }
    }
}
