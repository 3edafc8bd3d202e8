package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.member.MetaStore;
import io.redisreplicaset.datanode.membership.MalformedNodeMetaException;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.NodeMetaSlots;
import io.redisreplicaset.datanode.persistence.disk.DiskReason;
import io.redisreplicaset.datanode.persistence.disk.SystemVolume;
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

/// `node.meta`: what a member of a set must not forget, in its data folder.
///
/// The file is made once, with all the room that it will ever need: a full disk does not keep a node from promising.
/// (A file system that never writes in place, such as btrfs or ZFS, needs a few free blocks all the same.) A lock keeps
/// a second process off the folder.
final class MetaFile implements MetaStore {
    private static final String NAME = "node.meta";
    private static final String TEMPORARY_NAME = "node.meta.new";
    private static final String LOCK_NAME = "node.lock";

    private final Path folder;
    private final FileChannel lockFile;
    private final Volume.OpenFile file;
    private NodeMetaSlots slots;

    private MetaFile(Path folder, FileChannel lockFile, Volume.OpenFile file, NodeMetaSlots slots) {
        this.folder = folder;
        this.lockFile = lockFile;
        this.file = file;
        this.slots = slots;
    }

    /// Takes the folder for this process, and reads what is there.
    ///
    /// @throws IOException another process has it, or the file can't be used; the message names the file
    static MetaFile lock(Path folder) throws IOException {
        FileChannel lockFile = open(folder.resolve(LOCK_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = lockFile.tryLock();
        if (lock == null) {
            lockFile.close();
            throw new IOException("folder " + folder + " is in use by another node");
        }
        return read(new SystemVolume(Runnable::run), folder, lockFile);
    }

    /// Reads the file of a folder that this process has taken, or makes one.
    static MetaFile read(Volume volume, Path folder, FileChannel lockFile) throws IOException {
        Path path = folder.resolve(NAME);
        if (!Files.exists(path)) {
            allocate(volume, folder);
        }
        try {
            Volume.OpenFile file = volume.open(path);
            // The process before may have been killed ahead of an fsync, of the name or of the newest slot.
            file.sync();
            volume.syncFolder(folder);
            return new MetaFile(folder, lockFile, file, NodeMetaSlots.read(Files.readAllBytes(path)));
        } catch (MalformedNodeMetaException damaged) {
            throw new IOException(path + ": " + damaged.getMessage(), damaged);
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskReason.of(refused), refused);
        }
    }

    private static FileChannel open(Path path, OpenOption... how) throws IOException {
        try {
            return FileChannel.open(path, how);
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskReason.of(refused), refused);
        }
    }

    /// Zeros are written, and not only a length set: the blocks must be there.
    private static void allocate(Volume volume, Path folder) throws IOException {
        Path temporary = folder.resolve(TEMPORARY_NAME);
        try {
            Volume.OpenFile file = volume.openEmpty(temporary);
            try {
                file.write(ByteBuffer.allocate(NodeMetaSlots.FILE_BYTES), 0);
                file.sync();
            } finally {
                file.close();
            }
            volume.rename(temporary, folder.resolve(NAME));
        } catch (IOException refused) {
            Files.deleteIfExists(temporary);
            throw new IOException(
                    "can't make " + folder.resolve(NAME) + ", which needs " + NodeMetaSlots.FILE_BYTES + " bytes: "
                            + DiskReason.of(refused),
                    refused);
        }
    }

    /// What the disk remembers; empty on a new disk.
    Optional<NodeMeta> remembered() {
        return slots.newest();
    }

    /// What is wrong with the part of the file that is not needed; empty where nothing is.
    Optional<String> damage() {
        return slots.damage();
    }

    @Override
    public void write(NodeMeta meta) throws IOException {
        if (!lockFile.isOpen()) {
            throw new IOException("folder " + folder + " was let go");
        }
        try {
            file.write(ByteBuffer.wrap(slots.nextSlot(meta)), slots.nextPosition());
            file.sync();
        } catch (IOException refused) {
            throw new IOException(DiskReason.of(refused), refused);
        }
        slots = slots.written(meta);
    }

    @Override
    public Space space() {
        return new Space(folder.toFile().getTotalSpace(), folder.toFile().getUsableSpace());
    }
}
