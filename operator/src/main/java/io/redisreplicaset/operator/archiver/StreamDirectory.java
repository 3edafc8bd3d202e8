package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.TimePrefixes;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.Store;
import io.redisreplicaset.operator.transfer.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The files of one replication stream in a store.
///
/// @param path ends with a slash
/// @param keys encrypt and decrypt the bases and segments
record StreamDirectory(Store store, String path, AgeKeys keys) {
    /// Bounds the deletions of one kind in a round of retention.
    private static final int MAX_DELETIONS = 10_000;

    /// Has an empty file for each damaged one, which a write-once bucket would not let the archiver delete.
    static final String DAMAGED = "damaged/";

    StreamDirectory(Store store, String path) {
        this(store, path, AgeKeys.NONE);
    }

    /// Saves and fetches bases, by their full paths.
    BackupFiles backupFiles() {
        return new BackupFiles(store, keys);
    }

    /// Receives the segments of a listing, with their stored sizes.
    interface SegmentVisitor {
        void visit(Segment segment, long bytes);
    }

    /// Visits the files with a prefix, by their paths in this directory.
    void list(String prefix, Store.Visitor visitor) throws IOException {
        String directory = Store.directoryOf(prefix);
        store.list(path + prefix, (name, bytes) -> visitor.visit(directory + name, bytes));
    }

    /// Lists all bases and segments.
    ///
    /// @param damaged the full paths of further files to leave out
    /// @param lastNumber later segments are ignored
    /// @param visitor also receives the damaged segments
    Timeline timeline(Set<String> damaged, long lastNumber, SegmentVisitor visitor) throws IOException {
        return StreamListing.ofAll(this, damaged, lastNumber, visitor).timeline();
    }

    /// The full paths of the files that have been found damaged.
    Set<String> marked() throws IOException {
        return markedNames().stream().map(name -> path + name).collect(Collectors.toSet());
    }

    /// Like [#marked], but relative to this directory.
    Set<String> markedNames() throws IOException {
        Set<String> names = new HashSet<>();
        store.list(path + DAMAGED, (name, _) -> {
            if (Segment.parse(name).isPresent() || Base.parse(name, 0).isPresent()) {
                names.add(name);
            }
            return true;
        });
        return names;
    }

    /// Visits the segments with a prefix, including damaged ones.
    void forEachSegment(String prefix, SegmentVisitor visitor) throws IOException {
        list(prefix, (name, bytes) -> {
            Segment.parse(name).ifPresent(segment -> visitor.visit(segment, bytes));
            return true;
        });
    }

    void forEachFlush(Consumer<Flush> action) throws IOException {
        forEachFlush(0, Long.MAX_VALUE, action);
    }

    /// Visits the flushes between two times, and others near them.
    void forEachFlush(long fromMillis, long toMillis, Consumer<Flush> action) throws IOException {
        for (String digits : TimePrefixes.covering(fromMillis, toMillis)) {
            list(Flush.DIRECTORY + digits, (name, _) -> {
                Flush.parse(name).ifPresent(action);
                return true;
            });
        }
    }

    /// Downloads a segment, and returns whether it is there with another checksum than its name has.
    boolean isDamaged(Segment segment) throws IOException {
        return file(segment.path())
                .sha256()
                .filter(sum -> !sum.startsWith(segment.checksum()))
                .isPresent();
    }

    /// Makes all listings leave a base or a segment out.
    void markDamaged(String name) throws IOException {
        writeEmpty(DAMAGED + name);
    }

    /// Writes a file whose name determines its content, so that an earlier attempt's file is as good.
    ///
    /// @return false if that file is damaged and cannot be replaced
    boolean write(String name, InputStream content, long bytes, String sha256) throws IOException {
        try {
            file(name).write(content, bytes, sha256);
            return true;
        } catch (DamagedFileException _) {
            markDamaged(name);
            return false;
        }
    }

    /// Writes a file that has only a name.
    void writeEmpty(String name) throws IOException {
        String _ = file(name).write(InputStream.nullInputStream(), 0);
    }

    private StoredFile file(String name) {
        return new StoredFile(store, path + name);
    }

    InputStream read(String name) throws IOException {
        return store.read(path + name).orElseThrow(() -> new DamagedFileException("the store has no " + path + name));
    }

    /// A mark that the store keeps does no harm once its file is gone.
    void unmark(String name) {
        boolean _ = tryToRemove(DAMAGED + name);
    }

    /// Deletes the files with a prefix up to the first that has not expired, and at most [#MAX_DELETIONS]. Files of no
    /// known kind stay.
    <T> void deleteWhile(String prefix, Function<String, Optional<T>> parser, Predicate<T> isExpired)
            throws IOException {
        AtomicLong deleted = new AtomicLong();
        list(prefix, (name, _) -> {
            Optional<T> file = parser.apply(intended(name));
            if (file.filter(isExpired).isPresent()) {
                remove(intended(name));
                return deleted.incrementAndGet() < MAX_DELETIONS;
            }
            return file.isEmpty();
        });
    }

    /// The name of the file that an interrupted write was to become. Removing that removes both.
    static String intended(String name) {
        return name.endsWith(DirectoryStore.PARTIAL_SUFFIX)
                ? name.substring(0, name.length() - DirectoryStore.PARTIAL_SUFFIX.length())
                : name;
    }

    /// Deletes a file that may be younger than the retention, and so still locked. Returns whether it could.
    boolean tryToRemove(String name) {
        try {
            remove(name);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    void remove(String name) throws IOException {
        store.remove(path + name);
    }
}
