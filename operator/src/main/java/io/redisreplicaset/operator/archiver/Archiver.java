package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.CutMaster;
import io.redisreplicaset.operator.transfer.Parallel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/// Runs the threads that archive one replica set or all shards of a sharded set.
final class Archiver {
    private static final Duration QUICK_BACKOFF = Duration.ofSeconds(1);
    private static final Duration STORE_BACKOFF = Duration.ofSeconds(5);
    private static final Duration BASE_BACKOFF = Duration.ofMinutes(1);
    private static final Duration MASTER_CHECK_INTERVAL = Duration.ofSeconds(10);

    /// The first round comes soon, so that an archiver which is often replaced still applies the retention.
    private static final Duration FIRST_RETENTION = Duration.ofMinutes(5);

    private static final Duration RETENTION_INTERVAL = Duration.ofHours(1);
    private static final Duration RETENTION_RETRY = Duration.ofMinutes(1);
    private static final Duration DRAIN_POLL = Duration.ofMillis(20);

    /// The part of the pod's grace period that the last uploads may take.
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

    /// @param shards the data nodes of each shard; a replica set counts as shard 0
    /// @param awaitsStatus whether retention waits until the set's status no longer shows a time
    record Settings(
            Map<Integer, SetNodes> shards,
            boolean isSharded,
            Path spool,
            Duration interval,
            Duration retention,
            boolean awaitsStatus) {}

    private final Settings settings;
    private final Problems problems = new Problems();
    private final Map<Integer, ArchivedStream> streams = new TreeMap<>();
    private final Map<Integer, StreamCopier> copiers = new ConcurrentSkipListMap<>();
    private final Optional<CutPublisher> cuts;
    private volatile Optional<Long> shownFromMillis = Optional.empty();
    private volatile boolean isLoaded;

    Archiver(ArchiveDirectory directory, Settings settings) throws IOException {
        this.settings = settings;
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
                                    settings.interval.multipliedBy(2))
                            : new ArchivedStream("", directory.root(), shard.getValue(), spool, settings.interval));
        }
        cuts = Optional.of(new CutPublisher(directory, streams, settings.interval))
                .filter(_ -> settings.isSharded);
    }

    /// Lists the store, waiting for it if need be, and starts the threads.
    void start() throws InterruptedException {
        List<ArchivedStream> all = List.copyOf(streams.values());
        worker(Problems.Part.STORE, "", STORE_BACKOFF).retry(() -> {
            Parallel.run(Thread::startVirtualThread, all.size(), i -> load(all.get(i)));
            if (cuts.isPresent()) {
                cuts.get().expire(Optional.empty());
            }
        });
        isLoaded = true;
        Semaphore heapKibibytes = new Semaphore(SegmentUploader.HEAP_KIBIBYTES, true);
        Semaphore baseUploads = new Semaphore(1, true);
        streams.forEach((index, stream) -> start(index, stream, heapKibibytes, baseUploads));
        cuts.ifPresent(this::startCuts);
    }

    private static void load(ArchivedStream stream) throws IOException {
        stream.reload();
        stream.directory().forEachFlush(stream::add);
    }

    private void start(int index, ArchivedStream stream, Semaphore heapKibibytes, Semaphore baseUploads) {
        String subject = stream.subject();
        StreamCopier copier = new StreamCopier(stream, problems);
        copiers.put(index, copier);
        worker(Problems.Part.STREAM, subject, QUICK_BACKOFF).start(copier::copy);
        worker(Problems.Part.STORE, subject, STORE_BACKOFF)
                .start(new SegmentUploader(stream, heapKibibytes)::uploadNext);
        worker(Problems.Part.MASTER_CHECK, subject, MASTER_CHECK_INTERVAL).start(() -> {
            Thread.sleep(MASTER_CHECK_INTERVAL);
            copier.checkMaster();
        });
        StreamUpkeep upkeep = new StreamUpkeep(stream, baseUploads);
        RetentionTimer retention = new RetentionTimer(subject);
        worker(Problems.Part.BASE, subject, BASE_BACKOFF).start(() -> {
            retention.runIfDue(() -> upkeep.expire(floorMillis()));
            upkeep.takeBaseIfDue();
        });
    }

    private void startCuts(CutPublisher publisher) {
        List<CutTaker.Connector> masters = streams.keySet().stream()
                .<CutTaker.Connector>map(index -> () -> connectToMaster(index))
                .toList();
        worker(Problems.Part.CUT, "", QUICK_BACKOFF).start(() -> {
            long beganNanos = System.nanoTime();
            try {
                publisher.add(CutTaker.take(masters));
            } catch (IOException failed) {
                throw new IOException("no consistent cut: " + PlainReason.of(failed), failed);
            }
            problems.succeeded(Problems.Part.CUT, "");
            Thread.sleep(settings.interval.minusNanos(System.nanoTime() - beganNanos));
        });
        worker(Problems.Part.STORE, "cuts: ", STORE_BACKOFF).start(publisher::publishNext);
        RetentionTimer retention = new RetentionTimer("cuts: ");
        worker(Problems.Part.BASE, "cuts: ", BASE_BACKOFF).start(() -> {
            Thread.sleep(RETENTION_RETRY);
            retention.runIfDue(() -> publisher.expire(floorMillis()));
        });
    }

    private CutMaster connectToMaster(int shard) throws IOException {
        Address master = Objects.requireNonNull(copiers.get(shard))
                .master()
                .orElseThrow(() -> new IOException("shard " + shard + " is not being archived"));
        return new CutMaster(
                master, Objects.requireNonNull(streams.get(shard)).nodes().connect(master));
    }

    private Worker worker(Problems.Part part, String subject, Duration maxBackoff) {
        return new Worker(problems, part, subject, maxBackoff);
    }

    /// Runs the retention once per interval. A failure is retried sooner, and holds up no base.
    private final class RetentionTimer {
        private final String subject;
        private long dueNanos = System.nanoTime() + FIRST_RETENTION.toNanos();

        RetentionTimer(String subject) {
            this.subject = subject;
        }

        void runIfDue(Worker.Step step) throws InterruptedException {
            if (System.nanoTime() - dueNanos < 0) {
                return;
            }
            dueNanos = System.nanoTime() + RETENTION_INTERVAL.toNanos();
            try {
                step.run();
                problems.succeeded(Problems.Part.RETENTION, subject);
            } catch (IOException failed) {
                dueNanos = System.nanoTime() + RETENTION_RETRY.toNanos();
                problems.failed(
                        Problems.Part.RETENTION, subject, "cannot apply the retention: " + PlainReason.of(failed));
            }
        }
    }

    // ---- Reporting, and the retention that follows from it

    private Windows allWindows() {
        return cuts.map(CutPublisher::windows)
                .orElseGet(() -> Objects.requireNonNull(streams.get(0)).read(Timeline::windows));
    }

    private long horizonMillis(Windows windows) {
        return Expiry.horizonMillis(windows, settings.retention, System.currentTimeMillis());
    }

    /// The earliest time that must stay restorable; empty while nothing may be deleted.
    private Optional<Long> floorMillis() {
        long horizon = horizonMillis(allWindows());
        return (settings.awaitsStatus ? shownFromMillis : Optional.of(horizon))
                .map(shown -> Math.min(shown, horizon) - Expiry.GRACE.toMillis());
    }

    /// Records the beginning of the windows in the set's stored status.
    void statusShows(long fromMillis) {
        shownFromMillis = Optional.of(fromMillis);
    }

    ArchiveReport report() {
        Windows all = allWindows();
        long horizon = horizonMillis(all);
        Map<Integer, List<Flush>> flushes = new HashMap<>();
        streams.forEach((index, stream) -> flushes.put(index, stream.flushes()));
        return ArchiveReport.of(
                isLoaded,
                all.since(horizon),
                FlushGroup.of(flushes).stream()
                        .map(group -> ArchiveReport.Entry.of(group, settings.isSharded))
                        .toList(),
                problems.first(true),
                problems.first(false));
    }

    /// Uploads what has been read, for a graceful shutdown.
    void drain() throws InterruptedException {
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        copiers.values().forEach(StreamCopier::stop);
        while (System.nanoTime() - deadline < 0
                && (copiers.values().stream().anyMatch(StreamCopier::isCopying)
                        || streams.values().stream()
                                .anyMatch(stream -> !stream.spool().isEmpty()))) {
            Thread.sleep(DRAIN_POLL);
        }
    }
}
