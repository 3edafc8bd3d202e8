package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.io.InputStream;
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
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Opens RDB files for writing and reading, with blocking or background I/O.
public final class SnapshotDisk {
    static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

    /// The tmpfs directory on Linux. In a container it is small and counts against the memory limit.
    private static final Path MEMORY_DIRECTORY = Path.of("/dev/shm");

    /// The maximum number of RDB files that may wait for the disk thread to create them. It is reached only if the
    /// disk hangs and callers keep retrying.
    private static final int MAX_FILES_AHEAD = 8;

    /// Matches `temp-<process id>-<number>.rdb`, and Redis's own temporary names, which lack the number.
    private static final Pattern TEMPORARY = Pattern.compile("temp-(\\d{1,18})(-\\d{1,18})?\\.rdb");

    private final Volume volume;
    private final DiskWorker disk;
    private final Executor mainThread;
    private final long processId;
    private final AtomicLong backgroundFiles = new AtomicLong();
    private final AtomicInteger filesAhead = new AtomicInteger();
    private final Set<Path> temporaries = ConcurrentHashMap.newKeySet();

    /// @param mainThread runs tasks on the main thread and triggers an event-loop iteration
    public SnapshotDisk(DiskWorker disk, Executor mainThread, long processId) {
        this(new SystemVolume(Runnable::run), disk, mainThread, processId);
    }

    SnapshotDisk(Volume volume, DiskWorker disk, Executor mainThread, long processId) {
        this.volume = volume;
        this.disk = disk;
        this.mainThread = mainThread;
        this.processId = processId;
    }

    DiskWorker worker() {
        return disk;
    }

    Executor mainThread() {
        return mainThread;
    }

    /// Waits for the tasks that are queued on the disk thread, and returns false on a timeout.
    public boolean awaitQueued() {
        try {
            disk.await(() -> {});
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Runs `work` on the disk thread, and then `done` on the main thread.
    public <T> void inBackground(Supplier<T> work, Consumer<T> done) {
        disk.execute(() -> {
            T result = work.get();
            mainThread.execute(() -> done.accept(result));
        });
    }

    /// Blocks on disk I/O.
    public boolean exists(Path file) {
        return Files.exists(file);
    }

    /// Returns 0 if the file is missing. Blocks on disk I/O.
    public long sizeOf(Path file) {
        return file.toFile().length();
    }

    /// Reads at most the first `maxBytes` of a snapshot, and nothing if it does not exist. Blocks on disk I/O.
    public byte[] readHead(Path snapshot, int maxBytes) throws IOException {
        try (InputStream file = Files.newInputStream(snapshot)) {
            return file.readNBytes(maxBytes);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    public DisplacedFiles displacedFiles(Path directory) {
        return new DisplacedFiles(volume, directory);
    }

    /// Creates a snapshot file that can be read while another thread writes it with blocking I/O.
    public SharedSnapshotFile share(String directory) {
        return new SharedSnapshotFile(this, absolute(directory), MEMORY_DIRECTORY);
    }

    /// Begins a snapshot in the background.
    public BackgroundSnapshotFile createInBackground(
            String directory, String fileName, BackgroundSnapshotFile.Listener listener) {
        return new BackgroundSnapshotFile(this, directory, fileName, listener);
    }

    /// Returns a unique file name for a snapshot that must not replace the node's RDB file. If this process leaves the
    /// file behind, the next startup deletes it.
    public String temporaryName() {
        return "temp-" + processId + "-" + backgroundFiles.incrementAndGet() + ".rdb";
    }

    /// Renames a complete snapshot over another one, in the background.
    ///
    /// @param done called on the main thread with the error, or empty on success
    public void rename(String directory, String from, String to, Consumer<Optional<String>> done) {
        disk.execute(() -> {
            try {
                SnapshotFile.rename(
                        volume,
                        absolute(directory).resolve(from),
                        absolute(directory).resolve(to));
                mainThread.execute(() -> done.accept(Optional.empty()));
            } catch (IOException refused) {
                mainThread.execute(() -> done.accept(Optional.of(String.valueOf(refused.getMessage()))));
            }
        });
    }

    /// Deletes a snapshot if it exists. Runs in the background because a large file takes seconds.
    ///
    /// @param refused called on the main thread with the error if deletion fails
    public void remove(String directory, String fileName, Consumer<String> refused) {
        disk.execute(() -> {
            try {
                volume.remove(absolute(directory).resolve(fileName));
            } catch (IOException stays) {
                mainThread.execute(() -> refused.accept(DiskErrorText.of(stays)));
            }
        });
    }

    /// Reserves a place in the disk thread's queue for creating an RDB file. Returns false if too many files are
    /// waiting. After true, the caller must call [#create].
    boolean mayBeginFile() {
        if (filesAhead.get() >= MAX_FILES_AHEAD) {
            return false;
        }
        // No race with the check above: only the main thread increments.
        filesAhead.incrementAndGet();
        return true;
    }

    /// Creates a temporary RDB file, and gives up the place in the queue that `mayBeginFile` reserved. Runs on the
    /// disk thread.
    SnapshotFile create(String directory, String fileName) throws IOException {
        filesAhead.decrementAndGet();
        return open(absolute(directory), fileName);
    }

    /// Creates a temporary file that replaces `fileName` when committed. Blocks on disk I/O.
    SnapshotFile open(Path directory, String fileName) throws IOException {
        // Use a unique name: an aborted snapshot's file may still exist when the next one starts.
        Path temporary = directory.resolve(temporaryName());
        // Register the file before creating it, so that it is cleaned up if the process exits in between.
        temporaries.add(temporary);
        try {
            return SnapshotFile.create(volume, temporary, directory.resolve(fileName));
        } catch (IOException refused) {
            temporaries.remove(temporary);
            throw refused;
        }
    }

    /// Called after a snapshot has been committed or discarded.
    void ended(SnapshotFile file) {
        temporaries.remove(file.temporary());
    }

    /// Deletes unfinished snapshots when the process exits without waiting for them. Thread-safe.
    public void removeTemporaries() {
        for (Path temporary : temporaries) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException stays) {
                temporary.toFile().deleteOnExit();
            }
        }
    }

    /// Opens a snapshot for background reading. Returns empty if the file does not exist.
    ///
    /// @param hasMore called on the main thread when data is available
    /// @throws IOException if the file is unreadable; the message names the file and the cause
    public Optional<BackgroundSnapshotReader> read(String directory, String fileName, Runnable hasMore)
            throws IOException {
        Path path = absolute(directory).resolve(fileName);
        try {
            FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
            return Optional.of(new BackgroundSnapshotReader(this, path, channel, channel.size(), hasMore));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskErrorText.of(refused), refused);
        }
    }

    /// Opens a snapshot for blocking reads on the calling thread.
    ///
    /// @throws IOException if the file is missing or unreadable; the message names the file and the cause
    public SnapshotBlocks readNow(String directory, String fileName) throws IOException {
        Path path = absolute(directory).resolve(fileName);
        try {
            return new BlockingSnapshotReader(path, Files.newInputStream(path));
        } catch (IOException refused) {
            throw new IOException("can't open " + path + ": " + DiskErrorText.of(refused), refused);
        }
    }

    /// Deletes temporary files left by processes that exited during a save, and their backlog segments.
    ///
    /// @return the names of the deleted snapshots
    /// @throws IOException if the directory is unreadable
    public List<String> removeLeftovers(String directory) throws IOException {
        SegmentFiles.removeAll(absolute(directory));
        List<String> removed = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(absolute(directory), "temp-*.rdb")) {
            for (Path file : files) {
                if (isLeftover(file)) {
                    Files.deleteIfExists(file);
                    removed.add(String.valueOf(file.getFileName()));
                }
            }
        } catch (IOException refused) {
            throw new IOException("can't clean " + directory + ": " + DiskErrorText.of(refused), refused);
        }
        return removed;
    }

    /// Whether the temporary file is orphaned: this process is not writing it, and no other live process has its PID.
    private boolean isLeftover(Path file) {
        Matcher name = TEMPORARY.matcher(String.valueOf(file.getFileName()));
        if (!name.matches() || !Files.isRegularFile(file) || temporaries.contains(file)) {
            return false;
        }
        long writer = Long.parseLong(name.group(1));
        return writer == processId
                || ProcessHandle.of(writer).filter(ProcessHandle::isAlive).isEmpty();
    }

    private static Path absolute(String directory) {
        return Path.of(directory).toAbsolutePath();
    }
}
