package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.transfer.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A bucket with the archive of a busy sharded set, whose names it generates on demand: a segment per shard and a cut
/// every 10 s, and a base a minute. All shards have the same names. Segments and bases have no content. Thread-safe.
final class SyntheticArchive implements Store {
    static final String PATH = "shop/carts/archive-0a0a0a0a";
    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final int SEGMENTS_PER_BASE = 6;

    private static final long START_MILLIS =
            Instant.parse("2027-01-01T00:00:03Z").toEpochMilli();
    private static final String ID = "a".repeat(40);
    private static final long SEGMENT_BYTES = 45_000_000;
    private static final long FILE_BYTES = 100;
    private static final int FILES_PER_PAGE = 1_000;
    private static final List<String> BASE_SUFFIXES = List.of("", "." + FILE_BYTES + ".size", ".sha256");
    private static final Pattern SHARD_DIRECTORY = Pattern.compile(PATH + "/shard-\\d+/");

    final AtomicLong listedPages = new AtomicLong();
    final AtomicLong deletions = new AtomicLong();
    final AtomicInteger mostListingsAtOnce = new AtomicInteger();

    /// The directories of the shards that have been listed.
    final Set<String> listedShards = ConcurrentHashMap.newKeySet();

    /// The number of the last segment and cut.
    volatile long lastNumber;

    volatile boolean keepsDeletedFiles;
    volatile boolean isFull;
    volatile boolean refusesDeletions;

    private final int shards;
    private final AtomicInteger listings = new AtomicInteger();
    private final NavigableMap<String, byte[]> written = new ConcurrentSkipListMap<>();
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final Set<String> emptied = ConcurrentHashMap.newKeySet();

    SyntheticArchive(int shards, Duration length) {
        this.shards = shards;
        this.lastNumber = length.dividedBy(INTERVAL);
    }

    ArchiveDirectory directory() {
        return new ArchiveDirectory(this, PATH);
    }

    /// An archiver of all shards that has listed nothing yet, and has no data nodes.
    Archiver archiver(Path spool, Duration retention, Supplier<ArchiveClock.Now> clocks) throws IOException {
        Map<Integer, SetNodes> unused = new TreeMap<>();
        IntStream.range(0, shards)
                .forEach(shard -> unused.put(shard, new SetNodes(List.of(), spool, Optional.empty())));
        return new Archiver(
                directory(), new Archiver.Settings(unused, true, spool, INTERVAL, retention, false), clocks);
    }

    synchronized void grow(long intervals) {
        lastNumber += intervals;
    }

    /// Adds a minute's files, as if this archiver had written them.
    void archiveOneMinute(Archiver archiver) {
        for (int i = 0; i < SEGMENTS_PER_BASE; i++) {
            grow(1);
            long number = lastNumber;
            for (int shard = 0; shard < shards; shard++) {
                archiver.stream(shard).add(segment(number), FILE_BYTES);
                if (number % SEGMENTS_PER_BASE == 0) {
                    archiver.stream(shard).add(base(number));
                }
            }
            archiver.stored().cuts().orElseThrow().add(cut(number));
        }
    }

    /// The time at which a segment ends.
    static long millis(long number) {
        return START_MILLIS + number * INTERVAL.toMillis();
    }

    static StreamPosition position(long number) {
        return new StreamPosition(ID, number * SEGMENT_BYTES);
    }

    static Segment segment(long number) {
        return new Segment(
                number,
                Optional.of(new Window(millis(number - 1), millis(number))),
                true,
                ID,
                position(number - 1).offset() + 1,
                position(number).offset(),
                ID,
                "0".repeat(Segment.CHECKSUM_CHARS));
    }

    /// The base at the end of a segment, whose number must be a multiple of [#SEGMENTS_PER_BASE].
    static Base base(long number) {
        return new Base(millis(number), position(number), FILE_BYTES);
    }

    private Map<Integer, StreamPosition> positions(long number) {
        return IntStream.range(0, shards).boxed().collect(Collectors.toMap(shard -> shard, _ -> position(number)));
    }

    Cut cut(long number) {
        return Cut.of(millis(number), positions(number), INTERVAL);
    }

    /// Adds a flush of all shards just after a segment, and returns its id.
    String flushAfter(long number) {
        Flush flush = new Flush(millis(number) + 1, position(number), "FLUSHALL");
        for (int shard = 0; shard < shards; shard++) {
            written.put(directory().shard(shard).path() + flush.path(), new byte[0]);
        }
        return flush.id();
    }

    /// Adds a cut that has found no write since an earlier one.
    void addIdleCut(long number, long sinceNumber) {
        Cut cut = Cut.of(millis(number), positions(sinceNumber), INTERVAL).idleSince(millis(sinceNumber));
        written.put(directory().root().path() + cut.path(), Cut.content(positions(sinceNumber)));
    }

    void lose(int shard, String name) {
        deleted.add(directory().shard(shard).path() + name);
    }

    void putBack(int shard, String name) {
        deleted.remove(directory().shard(shard).path() + name);
    }

    void truncate(int shard, String name) {
        emptied.add(directory().shard(shard).path() + name);
    }

    boolean has(int shard, String name) {
        return !deleted.contains(directory().shard(shard).path() + name);
    }

    /// The generated files of one directory.
    ///
    /// @param path the full path of the file with an index, in order
    private record Series(long count, LongFunction<String> path) {
        long firstFrom(String prefix) {
            long low = 0;
            long high = count;
            while (low < high) {
                long middle = (low + high) / 2;
                if (path.apply(middle).compareTo(prefix) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    private Series series(String prefix) {
        Matcher shard = SHARD_DIRECTORY.matcher(prefix);
        String root = shard.lookingAt() ? shard.group() : PATH + "/";
        if (prefix.startsWith(root + Cut.DIRECTORY)) {
            return new Series(lastNumber, index -> root + cut(index + 1).path());
        }
        if (prefix.startsWith(root + Segment.DIRECTORY)) {
            return new Series(lastNumber, index -> root + segment(index + 1).path());
        }
        int files = BASE_SUFFIXES.size();
        return new Series(
                prefix.startsWith(root + Base.DIRECTORY) ? (lastNumber / SEGMENTS_PER_BASE + 1) * files : 0,
                index -> root
                        + base(index / files * SEGMENTS_PER_BASE).path()
                        + BASE_SUFFIXES.get((int) (index % files)));
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        count(prefix);
        mostListingsAtOnce.accumulateAndGet(listings.incrementAndGet(), Math::max);
        try {
            int directoryChars = Store.directoryOf(prefix).length();
            Series series = series(prefix);
            long end = series.firstFrom(prefix + Character.MAX_VALUE);
            long files = 0;
            for (long index = series.firstFrom(prefix); index < end; index++) {
                String path = series.path.apply(index);
                if (deleted.contains(path)) {
                    continue;
                }
                if (++files > 1 && files % FILES_PER_PAGE == 1) {
                    count(prefix);
                }
                if (!visitor.visit(path.substring(directoryChars), emptied.contains(path) ? 0 : FILE_BYTES)) {
                    return;
                }
            }
            for (var file : written.subMap(prefix, prefix + Character.MAX_VALUE).entrySet()) {
                if (!visitor.visit(file.getKey().substring(directoryChars), file.getValue().length)) {
                    return;
                }
            }
        } finally {
            listings.decrementAndGet();
        }
    }

    private void count(String prefix) {
        listedPages.incrementAndGet();
        Matcher shard = SHARD_DIRECTORY.matcher(prefix);
        if (shard.lookingAt()) {
            listedShards.add(shard.group());
        }
    }

    @Override
    public List<String> subdirectories(String directory) {
        count(directory);
        if (directory.equals(PATH + "/")) {
            return IntStream.range(0, shards)
                    .mapToObj(shard -> "shard-" + shard)
                    .toList();
        }
        if (PATH.startsWith(directory)) {
            return List.of(PATH.substring(directory.length()));
        }
        List<String> names = new ArrayList<>();
        Series series = series(directory);
        for (long index = 0; index < series.count; ) {
            String subdirectory = Store.directoryOf(series.path.apply(index));
            names.add(subdirectory.substring(directory.length(), subdirectory.length() - 1));
            index = series.firstFrom(subdirectory + Character.MAX_VALUE);
        }
        return List.copyOf(names);
    }

    @Override
    public Optional<InputStream> read(String path) {
        byte[] content = Cut.parse(path.substring(PATH.length() + 1))
                .filter(cut -> !cut.isIdle())
                .map(cut -> Cut.content(positions((cut.millis() - START_MILLIS) / INTERVAL.toMillis())))
                .orElseGet(() -> written.getOrDefault(path, new byte[0]));
        return Optional.<InputStream>of(new ByteArrayInputStream(content))
                .filter(_ -> !deleted.contains(path) && (written.containsKey(path) || series(path).count > 0));
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        if (isFull) {
            throw new IOException(path + ": No space left on device");
        }
        written.put(path, content.readNBytes((int) bytes));
    }

    @Override
    public void remove(String path) throws IOException {
        if (refusesDeletions) {
            throw new IOException(path + ": 403 AccessDenied");
        }
        deletions.incrementAndGet();
        if (!keepsDeletedFiles && written.remove(path) == null) {
            deleted.add(path);
        }
    }

    /// The full paths of the files that were written below a directory of the archive.
    List<String> written(String directory) {
        return written.keySet().stream()
                .filter(path -> path.startsWith(PATH + "/" + directory))
                .toList();
    }
}
