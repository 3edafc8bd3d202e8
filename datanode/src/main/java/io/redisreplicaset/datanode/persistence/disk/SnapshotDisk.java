package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where snapshots are kept: opens them for writing and for reading, waiting for the disk or in the background.
public final class SnapshotDisk {
    static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

    /// Where Linux keeps files in memory. In a container it is small, and counts against the memory limit.
    private static final Path MEMORY_FOLDER = Path.of("/dev/shm");

    /// Files in the background that the disk has not begun with. There are so many only where it hangs, and those
    /// who give one up begin the next.
    private static final int MAX_FILES_AHEAD = 8;

    /// `temp-<process id>-<number>.rdb`, as Redis's own without the number.
    private static final Pattern TEMPORARY = Pattern.compile("temp-(\\d{1,18})(-\\d{1,18})?\\.rdb");

    private final Volume volume;
    private final DiskWorker disk;
    private final Executor owner;
    private final long processId;
    private final AtomicLong backgroundFiles = new AtomicLong();
    private final AtomicInteger filesAhead = new AtomicInteger();
    private final Set<Path> temporaries = ConcurrentHashMap.newKeySet();

    /// @param owner runs on the owner's thread, and gives it a turn
    public SnapshotDisk(DiskWorker disk, Executor owner, long processId) {
        this(new SystemVolume(Runnable::run), disk, owner, processId);
    }

    SnapshotDisk(Volume volume, DiskWorker disk, Executor owner, long processId) {
        this.volume = volume;
        this.disk = disk;
        this.owner = owner;
        this.processId = processId;
    }

    /// With a thread of its own.
    public static SnapshotDisk withThread(Executor owner) {
        return new SnapshotDisk(
                new DiskThread("snapshot-disk"), owner, ProcessHandle.current().pid());
    }

    DiskWorker worker() {
        return disk;
    }

    Executor owner() {
        return owner;
    }

    /// A snapshot that another thread writes, which waits for the disk, and that can be read meanwhile.
    public SharedSnapshotFile share(String folder) {
        return new SharedSnapshotFile(this, absolute(folder), MEMORY_FOLDER);
    }

    /// Begins a snapshot in the background.
    public BackgroundSnapshotFile createInBackground(
            String folder, String fileName, BackgroundSnapshotFile.Listener listener) {
        return new BackgroundSnapshotFile(this, folder, fileName, listener);
    }

    /// A name that nobody else has, and that the next start removes if this process does not: for a snapshot that
    /// is not to be the node's own.
    public String temporaryName() {
        return "temp-" + processId + "-" + backgroundFiles.incrementAndGet() + ".rdb";
    }

    /// Puts a whole snapshot in the place of another one, in the background.
    ///
    /// @param done hears on the owner's thread why that failed; nothing where it did not
    public void rename(String folder, String from, String to, Consumer<Optional<String>> done) {
        disk.execute(() -> {
            try {
                SnapshotFile.rename(
                        volume, absolute(folder).resolve(from), absolute(folder).resolve(to));
                owner.execute(() -> done.accept(Optional.empty()));
            } catch (IOException refused) {
                owner.execute(() -> done.accept(Optional.of(String.valueOf(refused.getMessage()))));
            }
        });
    }

    /// Removes a snapshot in the background, if it is there: for a large one that takes seconds.
    ///
    /// @param refused hears on the owner's thread why the file stays
    public void remove(String folder, String fileName, Consumer<String> refused) {
        disk.execute(() -> {
            try {
                volume.remove(absolute(folder).resolve(fileName));
            } catch (IOException stays) {
                owner.execute(() -> refused.accept(DiskReason.of(stays)));
            }
        });
    }

    /// Whether one more file may be begun in the background; if so, [#create] must follow.
    boolean mayBeginFile() {
        if (filesAhead.get() >= MAX_FILES_AHEAD) {
            return false;
        }
        // Only the owner adds.
        filesAhead.incrementAndGet();
        return true;
    }

    /// On the disk's thread.
    SnapshotFile create(String folder, String fileName) throws IOException {
        filesAhead.decrementAndGet();
        return open(absolute(folder), fileName);
    }

    /// On a thread that may wait for the disk.
    SnapshotFile open(Path folder, String fileName) throws IOException {
        // A name for each: one that was given up may still be there when the next begins.
        Path temporary = folder.resolve(temporaryName());
        // Known before it is there: the process may end in between, and leaves nothing behind.
        temporaries.add(temporary);
        try {
            return SnapshotFile.create(volume, temporary, folder.resolve(fileName));
        } catch (IOException refused) {
            temporaries.remove(temporary);
            throw refused;
        }
    }

    /// A snapshot is committed or discarded.
    void ended(SnapshotFile file) {
        temporaries.remove(file.temporary());
    }

    /// Removes the snapshots that are being written: the process ends without waiting for them. Any thread may
    /// call it.
    public void removeTemporaries() {
        for (Path temporary : temporaries) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException stays) {
                temporary.toFile().deleteOnExit();
            }
        }
    }

    /// Opens the snapshot that is there; empty if none is.
    ///
    /// @param hasMore called on the owner's thread when there is something to be taken
    /// @throws IOException it can't be read: the message says which file, and why
    public Optional<BackgroundSnapshotReader> read(String folder, String fileName, Runnable hasMore)
            throws IOException {
        Path path = absolute(folder).resolve(fileName);
        try {
            FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
            return Optional.of(new BackgroundSnapshotReader(this, path, channel, channel.size(), hasMore));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskReason.of(refused), refused);
        }
    }

    /// Opens the snapshot that is there, for reading on the caller's thread.
    ///
    /// @throws IOException it is not there or can't be read: the message says which file, and why
    public SnapshotBlocks readNow(String folder, String fileName) throws IOException {
        Path path = absolute(folder).resolve(fileName);
        try {
            return new AwaitedSnapshotBlocks(path, Files.newInputStream(path));
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskReason.of(refused), refused);
        }
    }

    /// Removes what processes that ended in the middle of a save have left behind.
    ///
    /// @return what was removed
    /// @throws IOException the folder can't be read
    public List<String> removeLeftovers(String folder) throws IOException {
        List<String> removed = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(absolute(folder), "temp-*.rdb")) {
            for (Path file : files) {
                if (isLeftover(file)) {
                    Files.deleteIfExists(file);
                    removed.add(String.valueOf(file.getFileName()));
                }
            }
        } catch (IOException refused) {
            throw new IOException("can't clean " + folder + ": " + DiskReason.of(refused), refused);
        }
        return removed;
    }

    /// Whether nobody writes it: this process has not begun to, and another one of that id is not alive.
    private boolean isLeftover(Path file) {
        Matcher name = TEMPORARY.matcher(String.valueOf(file.getFileName()));
        if (!name.matches() || !Files.isRegularFile(file) || temporaries.contains(file)) {
            return false;
        }
        long writer = Long.parseLong(name.group(1));
        return writer == processId
                || ProcessHandle.of(writer).filter(ProcessHandle::isAlive).isEmpty();
    }

    private static Path absolute(String folder) {
        return Path.of(folder).toAbsolutePath();
    }
}
