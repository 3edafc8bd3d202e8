package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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
    /// The cuts that may wait through an outage of the store. Beyond that the oldest are dropped.
    private static final int MAX_PENDING = 1_000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ArchiveDirectory directory;
    private final Map<Integer, ArchivedStream> streams;
    private final Duration interval;
    private final Deque<CutTaker.Positions> pending = new ArrayDeque<>();
    private CutTimeline timeline = new CutTimeline();

    /// The windows of shards that the set no longer has.
    private Map<Integer, Windows> removedShards = Map.of();

    /// The cuts that were written during a listing, which may have missed them; null at other times.
    private @Nullable List<Cut> writtenSinceListing;

    private Optional<CutTaker.Positions> lastTaken = Optional.empty();
    private long slotsMovedMillis;

    CutPublisher(ArchiveDirectory directory, Map<Integer, ArchivedStream> streams, Duration interval) {
        this.directory = directory;
        this.streams = streams;
        this.interval = interval;
    }

    synchronized void add(CutTaker.Positions cut) {
        if (lastTaken.filter(last -> !last.slots().equals(cut.slots())).isPresent()) {
            slotsMovedMillis = cut.millis();
        }
        lastTaken = Optional.of(cut);
        cut.byShard().forEach((shard, position) -> stream(shard).uploadThrough(position.offset()));
        pending.add(cut);
        if (pending.size() > MAX_PENDING) {
            pending.removeFirst();
        }
    }

    private ArchivedStream stream(int shard) {
        return Objects.requireNonNull(streams.get(shard));
    }

    /// Writes the oldest cut that can be restored. Any older one lies in a gap, before the first base, or at a time
    /// that the archive has from before the clocks were set back.
    void publishNext() throws IOException, InterruptedException {
        Optional<CutTaker.Positions> next = firstRestorable();
        if (next.isEmpty()) {
            Thread.sleep(POLL_INTERVAL);
            return;
        }
        Cut cut = Cut.of(next.get().millis(), next.get().byShard(), interval);
        byte[] content = Cut.content(next.get().byShard());
        boolean isWritten = directory.root().write(cut.path(), new ByteArrayInputStream(content), content.length);
        synchronized (this) {
            if (isWritten) {
                timeline.add(cut);
                Optional.ofNullable(writtenSinceListing).ifPresent(late -> late.add(cut));
            }
            while (pending.contains(next.get())) {
                pending.removeFirst();
            }
        }
    }

    private synchronized Optional<CutTaker.Positions> firstRestorable() {
        return pending.stream()
                .filter(cut -> !timeline.cover(cut.millis()))
                .filter(cut -> cut.byShard().entrySet().stream()
                        .allMatch(shard -> stream(shard.getKey()).canRestore(shard.getValue())))
                .findFirst();
    }

    /// The time of the latest cut before which shards or slots have changed; 0 if none is known.
    synchronized long reshardedMillis() {
        return Math.max(slotsMovedMillis, timeline.reshardedMillis());
    }

    synchronized Windows windows() {
        return timeline.windows(shard -> streams.containsKey(shard)
                ? stream(shard).read(Timeline::windows)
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
