package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes each cut of a sharded set once the store has all that it needs, and knows those that the store has.
/// Thread-safe.
final class CutPublisher {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ArchiveDirectory directory;
    private final Map<Integer, ArchivedStream> streams;
    private final CutQueue queue;
    private CutTimeline timeline = new CutTimeline();

    /// The windows of shards that the set no longer has.
    private Map<Integer, Windows> removedShards = Map.of();

    /// The cuts that were written during a listing, which may have missed them; null at other times.
    private @Nullable List<Cut> writtenSinceListing;

    private Optional<CutQueue.Ready> unwritten = Optional.empty();
    private Optional<CutTaker.Positions> lastTaken = Optional.empty();
    private long slotsMovedMillis;

    CutPublisher(ArchiveDirectory directory, Map<Integer, ArchivedStream> streams, Duration interval) {
        this.directory = directory;
        this.streams = streams;
        this.queue = new CutQueue(streams, interval);
    }

    /// Continues after the listed cuts. The streams must have been listed too.
    synchronized void beginWriting() throws IOException {
        long latestMillis = streams.values().stream()
                .mapToLong(stream -> stream.read(Timeline::latestMillis).orElse(0L))
                .max()
                .orElse(0);
        for (Cut last : timeline.lastSince(latestMillis).stream().limit(1).toList()) {
            try {
                queue.continueAfter(last, directory.positions(last));
            } catch (DamagedFileException _) {
                // The next cut then proves nothing about the time before it.
            }
        }
    }

    synchronized void add(CutTaker.Positions cut) {
        if (lastTaken.filter(last -> !last.slots().equals(cut.slots())).isPresent()) {
            slotsMovedMillis = cut.millis();
        }
        lastTaken = Optional.of(cut);
        queue.add(cut);
    }

    private ArchivedStream stream(int shard) {
        return Objects.requireNonNull(streams.get(shard));
    }

    /// Writes the next cut that is due, or waits a moment.
    void publishNext() throws IOException, InterruptedException {
        if (!tryToPublish()) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// Writes the next cut that is due, and returns whether there was one.
    boolean tryToPublish() throws IOException {
        CutQueue.Ready next = next().orElse(null);
        if (next == null) {
            return false;
        }
        Cut cut = next.cut();
        byte[] content = Cut.content(next.positions());
        boolean isWritten = directory.root().write(cut.path(), new ByteArrayInputStream(content), content.length);
        synchronized (this) {
            unwritten = Optional.empty();
            if (isWritten) {
                timeline.add(cut);
                Optional.ofNullable(writtenSinceListing).ifPresent(late -> late.add(cut));
                queue.stored(next);
            } else {
                queue.drop(next);
            }
        }
        return true;
    }

    /// A cut whose write has failed may be in the store, so it is repeated unchanged.
    private synchronized Optional<CutQueue.Ready> next() {
        unwritten = unwritten.or(() -> queue.next(timeline::cover));
        return unwritten;
    }

    /// Makes the idle cut due, for a graceful shutdown, and returns whether all that are due have been written.
    synchronized boolean drain() {
        queue.stop();
        return next().isEmpty();
    }

    /// The time up to which the shards are known to have had no write since the last stored cut; 0 if there is none.
    synchronized long idleUntilMillis() {
        return queue.idleUntilMillis();
    }

    synchronized LastCut lastCut() {
        return queue.lastCut();
    }

    /// The time of the latest cut before which shards or slots have changed; 0 if none is known.
    synchronized long reshardedMillis() {
        return Math.max(slotsMovedMillis, timeline.reshardedMillis());
    }

    synchronized Windows windows() {
        return timeline.windows(shard -> streams.containsKey(shard)
                ? stream(shard).read(known -> queue.lastCut().windows(shard, known))
                : removedShards.getOrDefault(shard, Windows.NONE));
    }

    /// Deletes the cuts before the floor and the expired files of removed shards, and lists the rest anew.
    void expire(Optional<Long> floorMillis) throws IOException {
        List<Cut> late = new ArrayList<>();
        synchronized (this) {
            writtenSinceListing = late;
        }
        try {
            if (floorMillis.isPresent()) {
                directory.root().deleteWhile(Cut.DIRECTORY, Cut::parse, cut -> cut.millis() < floorMillis.get());
            }
            CutTimeline listed = new CutTimeline();
            directory.forEachCut(listed::add);
            Map<Integer, Windows> removed = expireRemovedShards(floorMillis);
            synchronized (this) {
                late.forEach(listed::add);
                timeline = listed;
                removedShards = removed;
            }
        } finally {
            synchronized (this) {
                writtenSinceListing = null;
            }
        }
    }

    private Map<Integer, Windows> expireRemovedShards(Optional<Long> floorMillis) throws IOException {
        Map<Integer, Windows> windows = new HashMap<>();
        for (int shard : directory.shards()) {
            if (!streams.containsKey(shard)) {
                Timeline removed = directory.shard(shard).timeline(Set.of());
                windows.put(shard, removed.windows());
                if (floorMillis.isPresent()) {
                    directory.shard(shard).delete(removed.expiry(floorMillis.get()));
                }
            }
        }
        return windows;
    }
}
