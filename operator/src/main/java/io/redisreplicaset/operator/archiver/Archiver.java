package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Loss;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.CutMaster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the threads that archive one replica set or all shards of a sharded set.
final class Archiver {
    private static final Duration QUICK_BACKOFF = Duration.ofSeconds(1);
    private static final Duration STORE_BACKOFF = Duration.ofSeconds(5);
    private static final Duration MASTER_CHECK_INTERVAL = Duration.ofSeconds(10);

    private static final Duration DRAIN_POLL = Duration.ofMillis(20);

    /// The part of the pod's grace period that the last uploads may take.
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

    /// @param shards the data nodes of each shard; a replica set counts as shard 0
    /// @param isOperated whether the operator runs the archiver. It then chooses the path, and retention
    ///     waits until the set's status no longer shows a time
    record Settings(
            Map<Integer, SetNodes> shards,
            boolean isSharded,
            Path spool,
            Duration interval,
            Duration retention,
            boolean isOperated) {}

    private final Settings settings;
    private final ArchiveFamily family;
    private final Problems problems = new Problems();
    private final Map<Integer, ArchivedStream> streams = new TreeMap<>();
    private final Map<Integer, StreamCopier> copiers = new ConcurrentSkipListMap<>();
    private final Optional<CutPublisher> cuts;
    private final StoredArchive stored;
    private final StoreProbe probe;
    private final ArchiveOwner owner;
    private final Supplier<ArchiveClock.Now> clocks;
    private final long startedSteadyMillis;
    private volatile Optional<Long> shownFromMillis = Optional.empty();
    private volatile boolean isLoaded;

    Archiver(ArchiveDirectory directory, Settings settings) throws IOException {
        this(
                directory,
                settings,
                () -> new ArchiveClock.Now(
                        System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
    }

    Archiver(ArchiveDirectory directory, Settings settings, Supplier<ArchiveClock.Now> clocks) throws IOException {
        this.clocks = clocks;
        this.startedSteadyMillis = clocks.get().steadyMillis();
        // The operator's path has the sharded set's UID, and it re-creates deleted shards with new ids.
        this.owner = new ArchiveOwner(directory, settings.isSharded && settings.isOperated);
        this.settings = settings;
        this.family = new ArchiveFamily(directory);
        AtomicLong spooledBytes = new AtomicLong();
        for (var shard : settings.shards.entrySet()) {
            int index = shard.getKey();
            Spool spool = new Spool(settings.spool.resolve(Integer.toString(index)), spooledBytes);
            // Each cut ends the shards' segments, so their own interval is only a fallback.
            streams.put(
                    index,
                    settings.isSharded
                            ? new ArchivedStream(
                                    "shard " + index + ": ",
                                    directory.shard(index),
                                    shard.getValue(),
                                    spool,
                                    settings.interval.multipliedBy(2),
                                    clocks)
                            : new ArchivedStream(
                                    "", directory.root(), shard.getValue(), spool, settings.interval, clocks));
        }
        cuts = Optional.of(new CutPublisher(directory, streams, settings.interval))
                .filter(_ -> settings.isSharded);
        Map<Integer, StoredStream> written = new TreeMap<>();
        streams.forEach((index, stream) -> written.put(index, stream.stored()));
        stored = new StoredArchive(directory, written, cuts.map(CutPublisher::stored), clocks);
        probe = new StoreProbe(streams.values(), clocks);
    }

    /// Starts the threads, waiting for the store if need be. The streams are read while an archive without an index is
    /// listed.
    ///
    /// @param restoredFrom the path of the archive that the set was restored from
    void start(Optional<String> restoredFrom) throws InterruptedException {
        worker(Problems.Part.STORE, "", STORE_BACKOFF).retry(this::open);
        startFamily(restoredFrom);
        Semaphore heapKibibytes = new Semaphore(SegmentUploader.HEAP_KIBIBYTES, true);
        streams.forEach((index, stream) -> startCopying(index, stream, heapKibibytes));
        cuts.ifPresent(this::startTakingCuts);
        worker(Problems.Part.STORE, "probe: ", STORE_BACKOFF).start(() -> {
            probe.runIfDue();
            Thread.sleep(StoreProbe.POLL_INTERVAL);
        });
        worker(Problems.Part.STORE, "listing: ", STORE_BACKOFF).retry(this::complete);
        cuts.ifPresent(publisher ->
                worker(Problems.Part.STORE, "cuts: ", STORE_BACKOFF).start(publisher::publishNext));
        new ArchiveUpkeep(stored, owner, this::floorMillis, problems).start(streams, family);
    }

    private void startFamily(Optional<String> restoredFrom) throws InterruptedException {
        worker(Problems.Part.STORE, "", QUICK_BACKOFF).retry(() -> {
            if (family.isEmpty()) {
                family.begin(
                        ArchivedSet.read(settings.shards),
                        restoredFrom,
                        clocks.get().wallMillis());
            }
        });
    }

    /// Lists enough of the store to continue the streams.
    void open() throws IOException, InterruptedException {
        stored.open();
        if (cuts.isPresent()) {
            cuts.get().beginWriting();
        }
        streams.values().forEach(ArchivedStream::beginWriting);
        probe.runIfDue();
    }

    /// Lists the rest, which bases, cuts, retention and the report need.
    void complete() throws IOException, InterruptedException {
        stored.complete();
        isLoaded = true;
    }

    ArchivedStream stream(int shard) {
        return Objects.requireNonNull(streams.get(shard));
    }

    StreamAudit audit(int shard) {
        return stored.audit(shard);
    }

    StoredArchive stored() {
        return stored;
    }

    Optional<CutPublisher> cuts() {
        return cuts;
    }

    StoreProbe probe() {
        return probe;
    }

    ArchiveOwner owner() {
        return owner;
    }

    private void startCopying(int index, ArchivedStream stream, Semaphore heapKibibytes) {
        String subject = stream.subject();
        StreamCopier copier = new StreamCopier(stream, setId -> owner.claim(index, setId), problems);
        copiers.put(index, copier);
        worker(Problems.Part.STREAM, subject, QUICK_BACKOFF).start(copier::copy);
        worker(Problems.Part.STORE, subject, STORE_BACKOFF)
                .start(new SegmentUploader(stream, heapKibibytes)::uploadNext);
        worker(Problems.Part.MASTER_CHECK, subject, MASTER_CHECK_INTERVAL).start(() -> {
            Thread.sleep(MASTER_CHECK_INTERVAL);
            copier.checkMaster();
        });
    }

    private void startTakingCuts(CutPublisher publisher) {
        List<CutTaker.Connector> masters = streams.keySet().stream()
                .<CutTaker.Connector>map(index -> () -> connectToMaster(index))
                .toList();
        worker(Problems.Part.CUT, "", QUICK_BACKOFF).start(() -> {
            long beganNanos = System.nanoTime();
            try {
                publisher.add(CutTaker.take(masters, this::confirmedMillis));
            } catch (IOException failed) {
                throw new IOException(ArchiveReport.NO_CUT + PlainReason.of(failed), failed);
            }
            problems.succeeded(Problems.Part.CUT, "");
            Thread.sleep(settings.interval.minusNanos(System.nanoTime() - beganNanos));
        });
    }

    /// The label of the present, from the first shard whose clock is in no doubt.
    private OptionalLong confirmedMillis() {
        return streams.values().stream()
                .flatMapToLong(stream -> stream.clock().confirmed(clocks.get()).stream())
                .findFirst();
    }

    private CutMaster connectToMaster(int shard) throws IOException {
        Address master = Objects.requireNonNull(copiers.get(shard))
                .master()
                .orElseThrow(() -> new IOException("shard " + shard + " is not being archived"));
        return new CutMaster(master, stream(shard).nodes().connect(master));
    }

    private Worker worker(Problems.Part part, String subject, Duration maxBackoff) {
        return new Worker(problems, part, subject, maxBackoff);
    }

    // ---- Reporting, and the retention that follows from it

    private Windows allWindows() {
        return cuts.map(publisher -> publisher.windows(stored::windows))
                .orElseGet(() -> stream(0).read(Timeline::windows));
    }

    /// Leaves out the times that were labelled before the clocks were set back, and have not come again.
    private Windows upToLatestWrite(Windows windows) {
        LastCut cut = cuts.map(CutPublisher::lastCut).orElse(LastCut.NONE);
        return windows.until(streams.keySet().stream()
                .flatMap(shard -> stream(shard).read(known -> cut.latestMillis(shard, known)).stream())
                .min(Comparator.naturalOrder())
                .orElse(0L));
    }

    private long horizonMillis(Windows windows) {
        return Expiry.horizonMillis(upToLatestWrite(windows), settings.retention);
    }

    /// The earliest time that must stay restorable; empty while nothing may be deleted.
    Optional<Long> floorMillis() {
        long horizon = horizonMillis(allWindows());
        return (settings.isOperated ? shownFromMillis : Optional.of(horizon))
                .filter(_ -> owner.isClaimed())
                .map(shown -> Math.min(shown, horizon) - Expiry.GRACE.toMillis());
    }

    /// Records the beginning of the windows in the set's stored status.
    void statusShows(long fromMillis) {
        shownFromMillis = Optional.of(fromMillis);
    }

    ArchiveReport report() {
        // Read first, so that an upload in between makes the windows newer than it, never older.
        Optional<Window> idle =
                cuts.map(CutPublisher::idleTime).orElseGet(() -> stream(0).idleTime());
        Windows all = allWindows();
        long horizon = horizonMillis(all);
        Map<Integer, List<Flush>> flushes = new HashMap<>();
        streams.forEach((index, stream) -> flushes.put(index, stream.stored().flushes()));
        Map<Integer, List<Loss>> losses = new TreeMap<>();
        streams.forEach((index, stream) ->
                losses.put(index, stream.read(known -> known.losses().all())));
        return ArchiveReport.of(
                isLoaded,
                all.since(horizon),
                FlushGroup.of(flushes).stream()
                        .map(group -> ArchiveReport.Entry.of(group, settings.isSharded))
                        .toList(),
                problems.first(true),
                warning(all),
                progress(all, idle),
                Loss.of(losses, all.since(horizon), settings.isSharded));
    }

    private ArchiveReport.Progress progress(Windows windows, Optional<Window> idle) {
        long presentMillis = presentMillis();
        return new ArchiveReport.Progress(
                upToLatestWrite(windows)
                        .endMillis()
                        .map(end ->
                                Math.abs(presentMillis - idleUntil(end, idle).orElse(end)))
                        .map(lag -> Math.max(lag, probe.outageMillis()))
                        .orElse(null),
                clocks.get().steadyMillis() - startedSteadyMillis,
                cuts.map(CutPublisher::reshardedMillis).orElse(0L),
                windows.endMillis().flatMap(end -> idleUntil(end, idle)).orElse(0L));
    }

    /// An idle time counts only if it begins at the end of the windows, which is not so after a loss of files.
    private static Optional<Long> idleUntil(long endMillis, Optional<Window> idle) {
        return idle.filter(time -> time.fromMillis() == endMillis).map(Window::toMillis);
    }

    private long presentMillis() {
        return confirmedMillis().orElseGet(streams.values().iterator().next()::presentMillis);
    }

    /// The first warning of each kind, so that a lasting one hides no other.
    private String warning(Windows windows) {
        String setBack = windows.endMillis()
                .filter(end -> end > presentMillis() + ArchiveClock.TOLERANCE_MILLIS)
                .map(end -> "the archive has times up to " + Instant.ofEpochMilli(end)
                        + " from before a clock was set back, and they keep their data")
                .orElse("");
        return Stream.of(
                        problems.first(false),
                        firstWarning(shard -> audit(shard).warning()),
                        firstWarning(shard -> stream(shard).clock().warning(clocks.get())),
                        setBack)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private String firstWarning(IntFunction<String> ofShard) {
        return streams.keySet().stream()
                .flatMap(shard -> Stream.of(ofShard.apply(shard))
                        .filter(text -> !text.isEmpty())
                        .map(text -> stream(shard).subject() + text))
                .findFirst()
                .orElse("");
    }

    /// Uploads what has been read, for a graceful shutdown.
    void drain() throws InterruptedException {
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        copiers.values().forEach(StreamCopier::stop);
        while (System.nanoTime() - deadline < 0
                && (copiers.values().stream().anyMatch(StreamCopier::isCopying)
                        || streams.values().stream()
                                .anyMatch(stream -> !stream.spool().isEmpty())
                        || cuts.filter(publisher -> !publisher.drain()).isPresent())) {
            Thread.sleep(DRAIN_POLL);
        }
    }
}
