package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;

/// Writes each cut of a sharded set once the store has all that it needs. Thread-safe.
final class CutPublisher {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ArchiveDirectory directory;
    private final Map<Integer, ArchivedStream> streams;
    private final CutQueue queue;
    private final StoredCuts stored;

    private Optional<CutQueue.Ready> unwritten = Optional.empty();
    private Optional<CutTaker.Positions> lastTaken = Optional.empty();
    private long slotsMovedMillis;

    CutPublisher(ArchiveDirectory directory, Map<Integer, ArchivedStream> streams, Duration interval) {
        this.directory = directory;
        this.streams = streams;
        this.queue = new CutQueue(streams, interval);
        this.stored = new StoredCuts(directory);
    }

    StoredCuts stored() {
        return stored;
    }

    /// Continues after the listed cuts. The streams must have been listed too.
    synchronized void beginWriting() throws IOException {
        long latestMillis = streams.values().stream()
                .mapToLong(stream -> stream.read(Timeline::latestMillis).orElse(0L))
                .max()
                .orElse(0);
        for (Cut last :
                stored.timeline().lastSince(latestMillis).stream().limit(1).toList()) {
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
        boolean isWritten = directory
                .root()
                .write(cut.path(), new ByteArrayInputStream(content), content.length, Digests.sha256(content));
        synchronized (this) {
            unwritten = Optional.empty();
            if (isWritten) {
                stored.add(cut);
                queue.stored(next);
            } else {
                queue.drop(next);
            }
        }
        return true;
    }

    /// A cut whose write has failed may be in the store, so it is repeated unchanged.
    private synchronized Optional<CutQueue.Ready> next() {
        unwritten = unwritten.or(() -> queue.next(stored.timeline()::cover));
        return unwritten;
    }

    /// Makes the idle cut due, for a graceful shutdown, and returns whether all that are due have been written.
    synchronized boolean drain() {
        queue.stop();
        return next().isEmpty();
    }

    /// The time without writes that follows the last stored cut.
    synchronized Optional<Window> idleTime() {
        return queue.idleTime();
    }

    synchronized LastCut lastCut() {
        return queue.lastCut();
    }

    /// The time of the latest cut before which shards or slots have changed; 0 if none is known.
    synchronized long reshardedMillis() {
        return Math.max(slotsMovedMillis, stored.timeline().reshardedMillis());
    }

    /// The windows of the archive, given those of the shards that the set no longer has.
    synchronized Windows windows(IntFunction<Windows> ofRemovedShard) {
        return stored.timeline()
                .windows(shard -> streams.containsKey(shard)
                        ? stream(shard).read(known -> queue.lastCut().windows(shard, known))
                        : ofRemovedShard.apply(shard));
    }
}
