package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The files of one replication stream in a store.
///
/// @param path ends with a slash
record StreamDirectory(Store store, String path) {
    /// Lists the bases and segments.
    ///
    /// @param damaged the full paths of files to leave out
    Timeline timeline(Set<String> damaged) throws IOException {
        Timeline timeline = new Timeline();
        for (Base base : bases(true)) {
            if (!damaged.contains(path + base.path())) {
                timeline.add(base);
            }
        }
        forEachSegment(segment -> {
            if (!damaged.contains(path + segment.path())) {
                timeline.add(segment);
            }
        });
        return timeline;
    }

    private List<Base> bases(boolean onlyComplete) throws IOException {
        List<Base> bases = new ArrayList<>();
        Set<String> names = new HashSet<>();
        store.list(path + Base.DIRECTORY, (name, bytes) -> {
            names.add(Base.DIRECTORY + name);
            Base.parse(Base.DIRECTORY + (onlyComplete ? name : intended(name)), bytes)
                    .ifPresent(bases::add);
            return true;
        });
        bases.removeIf(base -> onlyComplete && !names.contains(base.path() + BackupFiles.CHECKSUM_SUFFIX));
        return bases;
    }

    void forEachSegment(Consumer<Segment> action) throws IOException {
        store.list(path + Segment.DIRECTORY, (name, _) -> {
            Segment.parse(Segment.DIRECTORY + name).ifPresent(action);
            return true;
        });
    }

    void forEachFlush(Consumer<Flush> action) throws IOException {
        store.list(path + Flush.DIRECTORY, (name, _) -> {
            Flush.parse(Flush.DIRECTORY + name).ifPresent(action);
            return true;
        });
    }

    /// Writes a file whose name determines its content, so that an earlier attempt's file is as good.
    void write(String name, InputStream content, long bytes) throws IOException {
        try {
            store.write(path + name, content, bytes);
        } catch (FileAlreadyExistsException _) {
            // A bucket replaces the file instead.
        }
    }

    InputStream read(String name) throws IOException {
        return store.read(path + name).orElseThrow(() -> new DamagedFileException("the store has no " + path + name));
    }

    /// Deletes expired files, and what interrupted writes have left. Segments go from the oldest on, so an interruption
    /// leaves no gap.
    void delete(Expiry expiry) throws IOException {
        deleteWhile(Flush.DIRECTORY, Flush::parse, flush -> flush.millis() < expiry.floorMillis());
        List<Base> complete = bases(true);
        for (Base base : bases(false)) {
            boolean isAbandoned =
                    complete.stream().noneMatch(each -> each.path().equals(base.path()))
                            && complete.stream().anyMatch(each -> each.millis() > base.millis());
            if (isAbandoned || expiry.includes(base)) {
                remove(base.path() + BackupFiles.CHECKSUM_SUFFIX);
                remove(base.path());
            }
        }
        deleteWhile(Segment.DIRECTORY, Segment::parse, expiry::includes);
    }

    /// Deletes the files of one kind up to the first that has not expired. Files of no known kind stay.
    <T> void deleteWhile(String directory, Function<String, Optional<T>> parser, Predicate<T> isExpired)
            throws IOException {
        store.list(path + directory, (name, _) -> {
            Optional<T> file = parser.apply(directory + intended(name));
            if (file.filter(isExpired).isPresent()) {
                remove(directory + intended(name));
                return true;
            }
            return file.isEmpty();
        });
    }

    /// The name of the file that an interrupted write was to become. Removing that removes both.
    private static String intended(String name) {
        return name.replaceFirst(Pattern.quote(DirectoryStore.PARTIAL_SUFFIX) + "$", "");
    }

    private void remove(String name) throws IOException {
        try {
            store.remove(path + name);
        } catch (Store.CleanupRefused _) {
            // The file is deleted. The bucket's own rule must abort any upload that a kill has left.
        }
    }
}
