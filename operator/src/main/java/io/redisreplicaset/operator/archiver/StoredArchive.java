package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// What an archiver knows of its whole archive. It loads that from the [ArchiveIndex] and a few listings, and writes
/// the next index. Thread-safe, except that one thread at a time may load or write.
final class StoredArchive {
    /// The streams that may be listed at once, which bounds the memory.
    private static final int MAX_LISTINGS = 4;

    /// The streams whose expired files may be deleted at once.
    private static final int MAX_ROUNDS = 8;

    /// Bounds what a reader must list after the index.
    private static final Duration INDEX_INTERVAL = Duration.ofHours(1);

    /// The time from a change of the index's shape to the next index, so that one covers a flush of all shards.
    private static final Duration SHAPE_DELAY = Duration.ofSeconds(30);

    /// The pause after an index doubles while the shape keeps changing, and starts over after one this long.
    private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

    private final ArchiveDirectory directory;
    private final IndexDirectory indexFiles;
    private final Optional<StoredCuts> cuts;
    private final Supplier<ArchiveClock.Now> clocks;
    private final StreamAudit.Permits permits =
            new StreamAudit.Permits(new Semaphore(MAX_LISTINGS), new Semaphore(MAX_ROUNDS));

    /// Also has the shards that the set no longer has, until their files have expired.
    private final Map<Integer, StoredStream> streams = new ConcurrentSkipListMap<>();

    private final Map<Integer, StreamAudit> audits = new ConcurrentSkipListMap<>();
    private final Set<Integer> opened = ConcurrentHashMap.newKeySet();

    private List<Object> indexedShape = List.of();
    private long indexDueMillis = Long.MAX_VALUE;
    private long indexedMillis = Long.MIN_VALUE;
    private long pauseMillis;

    /// @param cuts empty for a replica set
    StoredArchive(
            ArchiveDirectory directory,
            Map<Integer, StoredStream> written,
            Optional<StoredCuts> cuts,
            Supplier<ArchiveClock.Now> clocks) {
        this.directory = directory;
        this.indexFiles = new IndexDirectory(directory);
        this.cuts = cuts;
        this.clocks = clocks;
        written.forEach(this::add);
    }

    private void add(int shard, StoredStream stream) {
        audits.put(shard, new StreamAudit(stream, permits, clocks));
        streams.put(shard, stream);
    }

    /// Lists a few pages per stream, which are enough to continue the archive. A retry skips the streams that are done.
    void open() throws IOException, InterruptedException {
        ArchiveIndex index = indexFiles.read();
        for (int shard : cuts.isPresent() ? directory.shards() : List.<Integer>of()) {
            if (!streams.containsKey(shard)) {
                add(shard, new StoredStream(directory.shard(shard)));
            }
        }
        forEachStream(shard -> {
            if (!opened.contains(shard)) {
                stream(shard).open(index.stream(shard));
                opened.add(shard);
            }
        });
        if (cuts.isPresent()) {
            cuts.get().open(index.cuts(), latestMillis());
        }
    }

    private long latestMillis() {
        return streams.values().stream()
                .mapToLong(stream -> stream.read(Timeline::latestMillis).orElse(0L))
                .max()
                .orElse(0);
    }

    /// Lists in full what the index lacked. A retry skips the streams that are done.
    void complete() throws IOException, InterruptedException {
        forEachStream(shard -> stream(shard).complete());
        if (cuts.isPresent()) {
            cuts.get().complete();
        }
    }

    /// Runs a step for [#MAX_LISTINGS] streams at a time. None begins after a failure, and none runs after the return.
    private void forEachStream(Parallel.Step step) throws IOException, InterruptedException {
        Deque<Integer> waiting = new ConcurrentLinkedDeque<>(streams.keySet());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Parallel.run(threads, MAX_LISTINGS, _ -> {
                try {
                    for (Integer shard = waiting.poll(); shard != null; shard = waiting.poll()) {
                        step.run(shard);
                    }
                } finally {
                    waiting.clear();
                }
            });
        }
    }

    Set<Integer> shards() {
        return streams.keySet();
    }

    StoredStream stream(int shard) {
        return Objects.requireNonNull(streams.get(shard));
    }

    StreamAudit audit(int shard) {
        return Objects.requireNonNull(audits.get(shard));
    }

    /// The windows of a shard; none if it has no files.
    Windows windows(int shard) {
        return streams.containsKey(shard) ? stream(shard).read(Timeline::windows) : Windows.NONE;
    }

    /// Empty for a replica set.
    Optional<StoredCuts> cuts() {
        return cuts;
    }

    /// Checks the next page of a sharded set's cuts.
    void checkCuts() throws IOException {
        cuts.orElseThrow().checkNext(clocks.get().steadyMillis());
    }

    /// Lowers a floor to the oldest cut that retention has kept, which may stand for times after the floor.
    Optional<Long> floorOfStreams(Optional<Long> floorMillis) {
        return floorMillis.map(floor -> cuts.stream()
                .flatMap(all -> all.timeline().stretches().stream())
                .mapToLong(CutTimeline.Stretch::fromMillis)
                .reduce(floor, Math::min));
    }

    void expireIndexes() throws IOException {
        indexFiles.expire();
    }

    /// Writes an index each hour, and soon after its shape has changed. The archive must be complete.
    void writeIndexIfDue() throws IOException {
        // Cuts come first, so that the streams have the positions of all of them.
        List<CutTimeline.Stretch> stretches =
                cuts.map(all -> all.timeline().stretches()).orElse(List.of());
        Map<Integer, ArchiveIndex.Entry> entries = new TreeMap<>();
        streams.forEach((shard, stream) -> entries.put(shard, stream.indexEntry()));
        ArchiveIndex index = new ArchiveIndex(entries, stretches);
        List<Object> shape = index.shape();
        long nowMillis = clocks.get().steadyMillis();
        if (!shape.equals(indexedShape)) {
            indexDueMillis = Math.min(indexDueMillis, nowMillis + SHAPE_DELAY.toMillis());
        }
        if (nowMillis < Math.max(indexDueMillis, indexedMillis + pauseMillis)) {
            return;
        }
        indexFiles.write(index);
        boolean wasQuiet = nowMillis - MAX_PAUSE.toMillis() >= indexedMillis;
        pauseMillis = wasQuiet ? SHAPE_DELAY.toMillis() : Math.min(2 * pauseMillis, MAX_PAUSE.toMillis());
        indexedMillis = nowMillis;
        indexedShape = shape;
        indexDueMillis = nowMillis + INDEX_INTERVAL.toMillis();
    }
}
