package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.SegmentSizes;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.BackupFiles;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import io.redisreplicaset.operator.transfer.DirectoryStore;
import io.redisreplicaset.operator.transfer.Store;
import io.redisreplicaset.operator.transfer.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files of one replication stream in a store.
///
/// @param path ends with a slash
/// @param keys encrypt and decrypt the bases and segments
record StreamDirectory(Store store, String path, AgeKeys keys) {
    /// The RDB, its checksum and its size.
    static final int FILES_PER_BASE = 3;

    /// Has an empty file for each damaged one, which a write-once bucket would not let the archiver delete.
    private static final String DAMAGED = "damaged/";

    private static final String SIZE_SUFFIX = ".size";

    /// The name of an RDB, and the suffix of a file that belongs to it.
    private static final Pattern BASE_FILE =
            Pattern.compile("(.+\\.rdb)((?:\\.sha256|\\.\\d+\\.size)?(?:\\.partial)?)");

    /// Receives the segments of a listing, with their stored sizes.
    interface SegmentVisitor {
        void visit(Segment segment, long bytes);
    }

    StreamDirectory(Store store, String path) {
        this(store, path, AgeKeys.NONE);
    }

    /// Saves and fetches bases, by their full paths.
    BackupFiles backupFiles() {
        return new BackupFiles(store, keys);
    }

    /// Lists the bases and segments.
    ///
    /// @param damaged the full paths of further files to leave out
    Timeline timeline(Set<String> damaged) throws IOException {
        return timeline(damaged, Long.MAX_VALUE, (_, _) -> {});
    }

    /// Like [#timeline(Set)].
    ///
    /// @param lastNumber later segments are ignored
    /// @param visitor also receives the damaged segments
    Timeline timeline(Set<String> damaged, long lastNumber, SegmentVisitor visitor) throws IOException {
        Set<String> unusable = new HashSet<>(damaged);
        unusable.addAll(marked());
        Timeline timeline = new Timeline();
        for (Base base : bases()) {
            if (!unusable.contains(path + base.path())) {
                timeline.add(base);
            }
        }
        forEachSegment(Segment.DIRECTORY, (segment, bytes) -> {
            if (segment.number() <= lastNumber) {
                visitor.visit(segment, bytes);
                if (!unusable.contains(path + segment.path())) {
                    timeline.add(segment);
                }
            }
        });
        return timeline;
    }

    /// The full paths of the files that an archiver has found damaged.
    Set<String> marked() throws IOException {
        Set<String> paths = new HashSet<>();
        store.list(path + DAMAGED, (name, _) -> {
            paths.add(path + name);
            return true;
        });
        return paths;
    }

    /// The files of one base.
    ///
    /// @param sizes by suffix; that of the RDB is empty
    private record BaseFiles(Base base, Map<String, Long> sizes) {
        /// A base of 0.4.0 has no file that names its size.
        boolean isComplete() {
            return base.bytes() > 0
                    && sizes.getOrDefault(BackupFiles.CHECKSUM_SUFFIX, 0L) >= BackupFiles.CHECKSUM_CHARS
                    && sizes.keySet().stream()
                            .filter(suffix -> suffix.endsWith(SIZE_SUFFIX))
                            .allMatch(sizeSuffix(base)::equals);
        }
    }

    private static String sizeSuffix(Base base) {
        return "." + base.bytes() + SIZE_SUFFIX;
    }

    private List<BaseFiles> baseFiles() throws IOException {
        Map<String, Map<String, Long>> byName = new TreeMap<>();
        store.list(path + Base.DIRECTORY, (name, bytes) -> {
            Matcher parts = BASE_FILE.matcher(name);
            if (parts.matches()) {
                byName.computeIfAbsent(parts.group(1), _ -> new TreeMap<>()).put(parts.group(2), bytes);
            }
            return true;
        });
        return byName.entrySet().stream()
                .flatMap(files -> Base.parse(
                        Base.DIRECTORY + files.getKey(), files.getValue().getOrDefault("", 0L))
                        .map(base -> new BaseFiles(base, files.getValue()))
                        .stream())
                .toList();
    }

    /// Lists the complete bases.
    List<Base> bases() throws IOException {
        return baseFiles().stream()
                .filter(BaseFiles::isComplete)
                .map(BaseFiles::base)
                .toList();
    }

    /// Lets later listings notice that a saved base is truncated.
    void recordSize(Base base) throws IOException {
        writeEmpty(base.path() + sizeSuffix(base));
    }

    void forEachSegment(Consumer<Segment> action) throws IOException {
        Set<String> unusable = marked();
        forEachSegment(Segment.DIRECTORY, (segment, _) -> {
            if (!unusable.contains(path + segment.path())) {
                action.accept(segment);
            }
        });
    }

    /// Visits the segments below a directory, including damaged ones.
    void forEachSegment(String directory, SegmentVisitor visitor) throws IOException {
        store.list(path + directory, (name, bytes) -> {
            Segment.parse(directory + name).ifPresent(segment -> visitor.visit(segment, bytes));
            return true;
        });
    }

    void forEachFlush(Consumer<Flush> action) throws IOException {
        store.list(path + Flush.DIRECTORY, (name, _) -> {
            Flush.parse(Flush.DIRECTORY + name).ifPresent(action);
            return true;
        });
    }

    /// Reads the segments of blocks of [SegmentSizes], and marks those that do not match their checksum.
    void markDamagedIn(Set<Long> blocks) throws IOException {
        for (String directory :
                blocks.stream().map(Segment::directory).distinct().toList()) {
            List<Segment> segments = new ArrayList<>();
            forEachSegment(directory, (segment, _) -> {
                if (blocks.contains(SegmentSizes.block(segment.number()))) {
                    segments.add(segment);
                }
            });
            verify(segments);
        }
    }

    private void verify(List<Segment> segments) throws IOException {
        for (Segment segment : segments) {
            if (file(segment.path())
                    .sha256()
                    .filter(sum -> !sum.startsWith(segment.checksum()))
                    .isPresent()) {
                markDamaged(segment.path());
            }
        }
    }

    /// Makes all listings leave a base or a segment out.
    void markDamaged(String name) throws IOException {
        writeEmpty(DAMAGED + name);
    }

    /// Writes a file whose name determines its content, so that an earlier attempt's file is as good.
    ///
    /// @return false if that file is damaged and cannot be replaced
    boolean write(String name, InputStream content, long bytes) throws IOException {
        try {
            String _ = file(name).write(content, bytes);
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

    /// Deletes expired files, and what interrupted writes have left. Segments go from the oldest on, so an interruption
    /// leaves no gap.
    void delete(Expiry expiry) throws IOException {
        delete(expiry, (_, _) -> {});
    }

    /// Like [#delete(Expiry)].
    ///
    /// @param deleted receives each deleted segment with its size
    void delete(Expiry expiry, ObjLongConsumer<Segment> deleted) throws IOException {
        deleteWhile(Flush.DIRECTORY, Flush::parse, flush -> flush.millis() < expiry.floorMillis());
        List<BaseFiles> bases = baseFiles();
        long newestMillis = bases.stream()
                .filter(BaseFiles::isComplete)
                .mapToLong(files -> files.base.millis())
                .max()
                .orElse(0);
        for (BaseFiles files : bases) {
            if (files.isComplete() ? expiry.includes(files.base) : files.base.millis() < newestMillis) {
                remove(files);
            }
        }
        deleteWhile(Segment.DIRECTORY, Segment::parse, expiry::includes, deleted);
        removeObsoleteMarks();
    }

    private void removeObsoleteMarks() throws IOException {
        for (String damaged : marked()) {
            Optional<InputStream> file = store.read(damaged);
            if (file.isPresent()) {
                file.get().close();
            } else {
                remove(DAMAGED + damaged.substring(path.length()));
            }
        }
    }

    /// The checksum goes first, so that an interruption leaves no base that counts.
    private void remove(BaseFiles files) throws IOException {
        remove(files.base.path() + BackupFiles.CHECKSUM_SUFFIX);
        remove(files.base.path());
        for (String suffix : files.sizes.keySet()) {
            if (intended(suffix).endsWith(SIZE_SUFFIX)) {
                remove(files.base.path() + intended(suffix));
            }
        }
    }

    /// Deletes the files of one kind up to the first that has not expired. Files of no known kind stay.
    <T> void deleteWhile(String directory, Function<String, Optional<T>> parser, Predicate<T> isExpired)
            throws IOException {
        deleteWhile(directory, parser, isExpired, (_, _) -> {});
    }

    private <T> void deleteWhile(
            String directory, Function<String, Optional<T>> parser, Predicate<T> isExpired, ObjLongConsumer<T> deleted)
            throws IOException {
        store.list(path + directory, (name, bytes) -> {
            Optional<T> file = parser.apply(directory + intended(name));
            if (file.filter(isExpired).isPresent()) {
                remove(directory + intended(name));
                if (name.equals(intended(name))) {
                    deleted.accept(file.get(), bytes);
                }
                return true;
            }
            return file.isEmpty();
        });
    }

    /// The name of the file that an interrupted write was to become. Removing that removes both.
    static String intended(String name) {
        return name.replaceFirst(Pattern.quote(DirectoryStore.PARTIAL_SUFFIX) + "$", "");
    }

    void remove(String name) throws IOException {
        store.remove(path + name);
    }
}
