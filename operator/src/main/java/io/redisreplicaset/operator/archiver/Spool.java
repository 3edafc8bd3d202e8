package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The segments on the archiver's own disk that wait for their upload. It rides out a short outage of the store;
/// beyond its limit, the data nodes' backlog does. Thread-safe.
final class Spool {
    static final long MAX_BYTES = 256L << 20;

    /// The minimum size charged for an entry, which limits the number of an idle set's empty segments.
    private static final long MIN_ENTRY_BYTES = 16 * 1024;

    /// A finished segment.
    ///
    /// @param segment without its checksum
    record Entry(Path file, long bytes, Segment segment, List<Flush> flushes) {}

    private final Path directory;
    private final AtomicLong totalBytes;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /// Deletes what an earlier process has left. Those bytes are requested again, from the backlog.
    ///
    /// @param totalBytes the size of the spools of all shards
    Spool(Path directory, AtomicLong totalBytes) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.totalBytes = totalBytes;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Spool::isOwn).toList()) {
                Files.delete(file);
            }
        }
    }

    private static boolean isOwn(Path file) {
        return file.getFileName().toString().matches("\\d+\\.spool(\\.gz)?");
    }

    Path file(long number) {
        return directory.resolve(number + ".spool");
    }

    synchronized void add(Entry entry) {
        entries.add(entry);
        totalBytes.addAndGet(chargedBytes(entry));
        notifyAll();
    }

    /// Waits for the oldest entry, which stays until [#remove].
    synchronized Entry awaitFirst() throws InterruptedException {
        while (entries.isEmpty()) {
            wait();
        }
        return entries.getFirst();
    }

    synchronized void remove(Entry first) throws IOException {
        entries.remove(first);
        totalBytes.addAndGet(-chargedBytes(first));
        notifyAll();
        Files.delete(first.file);
    }

    /// Whether the stream must wait. A shard with nothing to upload does not wait for the others.
    synchronized boolean isFull() {
        return !entries.isEmpty() && totalBytes.get() > MAX_BYTES;
    }

    synchronized boolean isEmpty() {
        return entries.isEmpty();
    }

    private static long chargedBytes(Entry entry) {
        return Math.max(MIN_ENTRY_BYTES, entry.bytes);
    }
}
