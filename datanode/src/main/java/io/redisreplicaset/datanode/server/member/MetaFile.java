package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.engine.member.MetaStore;
import io.redisreplicaset.datanode.membership.MalformedNodeMetaException;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.NodeMetaSlots;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.persistence.disk.PageCache;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// The file `node.meta` in the data directory, which keeps a node's election state across restarts.
///
/// The file is preallocated at its final size, so the node can save its vote even on a full disk. (Copy-on-write file
/// systems such as btrfs and ZFS still need a few free blocks.) A file lock prevents a second process from using the
/// directory.
final class MetaFile implements MetaStore {
    private static final String NAME = "node.meta";
    private static final String TEMPORARY_NAME = "node.meta.new";
    private static final String LOCK_NAME = "node.lock";

    private final Path directory;
    private final FileChannel lockFile;
    private final Volume.OpenFile file;
    private NodeMetaSlots slots;

    private MetaFile(Path directory, FileChannel lockFile, Volume.OpenFile file, NodeMetaSlots slots) {
        this.directory = directory;
        this.lockFile = lockFile;
        this.file = file;
        this.slots = slots;
    }

    /// Locks the data directory for this process and reads `node.meta`.
    ///
    /// @throws IOException another process holds the lock, or the file is unusable; the message names the file
    static MetaFile lock(Volume volume, Path directory) throws IOException {
        FileChannel lockFile = open(directory.resolve(LOCK_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = lockFile.tryLock();
        if (lock == null) {
            lockFile.close();
            throw new IOException("directory " + directory + " is in use by another node");
        }
        return read(volume, directory, lockFile);
    }

    /// Reads `node.meta`. Creates the file if it is missing, and upgrades it if it has format version 1. The caller
    /// must have locked the directory.
    static MetaFile read(Volume volume, Path directory, FileChannel lockFile) throws IOException {
        Path path = directory.resolve(NAME);
        try {
            if (!Files.exists(path)) {
                install(volume, directory, new byte[NodeMetaSlots.FILE_BYTES], "can't create " + path);
            }
            Optional<byte[]> migrated = NodeMetaSlots.migrateFormat1(contents(path));
            if (migrated.isPresent()) {
                install(volume, directory, migrated.get(), "can't migrate " + path + " to format 2");
            }
            NodeMetaSlots slots = NodeMetaSlots.read(contents(path));
            return new MetaFile(directory, lockFile, openSynced(volume, directory), slots);
        } catch (MalformedNodeMetaException damaged) {
            throw new IOException(path + ": " + damaged.getMessage(), damaged);
        }
    }

    private static byte[] contents(Path path) throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (IOException refused) {
            throw cannotOpen(path, refused);
        }
    }

    /// Opens and fsyncs the file. The previous process may have been killed before it fsynced the directory entry or
    /// its last write.
    private static Volume.OpenFile openSynced(Volume volume, Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        try {
            Volume.OpenFile file = volume.open(path);
            file.sync();
            volume.syncDirectory(directory);
            return file;
        } catch (IOException refused) {
            PageCache.dropAll(path);
            throw cannotOpen(path, refused);
        }
    }

    private static FileChannel open(Path path, OpenOption... how) throws IOException {
        try {
            return FileChannel.open(path, how);
        } catch (IOException refused) {
            throw cannotOpen(path, refused);
        }
    }

    private static IOException cannotOpen(Path path, IOException cause) {
        return new IOException("can't open " + path + ": " + DiskErrorText.of(cause), cause);
    }

    /// Replaces the file atomically: a crash or an error leaves the previous file or the new one. Every byte is
    /// written, zeros too, so that the blocks are allocated.
    ///
    /// @param failure the start of the error message
    private static void install(Volume volume, Path directory, byte[] contents, String failure) throws IOException {
        Path temporary = directory.resolve(TEMPORARY_NAME);
        try {
            Volume.OpenFile file = volume.openEmpty(temporary);
            try {
                file.write(ByteBuffer.wrap(contents), 0);
                file.sync();
            } finally {
                file.close();
            }
            volume.rename(temporary, directory.resolve(NAME));
        } catch (IOException refused) {
            // Delete the temporary file, ignoring failure so that the original error is reported. The next attempt
            // truncates a leftover file.
            boolean _ = temporary.toFile().delete();
            throw new IOException(
                    failure + ", which needs " + contents.length + " bytes: " + DiskErrorText.of(refused), refused);
        }
    }

    /// The election state that was last saved to disk; empty on a new disk.
    Optional<NodeMeta> persisted() {
        return slots.newest();
    }

    /// Describes the corruption found in `node.meta`, or is empty if there is none. The file holds two copies of
    /// its data, so the node can start with one corrupt copy.
    Optional<String> damage() {
        return slots.damage();
    }

    @Override
    public void write(NodeMeta meta) throws IOException {
        if (!lockFile.isOpen()) {
            throw new IOException("the lock on directory " + directory + " was released");
        }
        try {
            file.write(ByteBuffer.wrap(slots.nextSlot(meta)), slots.nextPosition());
            file.sync();
        } catch (IOException refused) {
            PageCache.dropAll(directory.resolve(NAME));
            throw new IOException(DiskErrorText.of(refused), refused);
        }
        slots = slots.written(meta);
    }

    @Override
    public Space space() {
        return new Space(directory.toFile().getTotalSpace(), directory.toFile().getUsableSpace());
    }
}
