package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What the threads that archive one replication stream share: how far it has been read, and what the store has.
/// Thread-safe.
final class ArchivedStream implements SegmentWriter.Listener {
    /// Bounds the memory for an application that flushes all the time. The store has all of them.
    private static final int MAX_FLUSHES = 100;

    private final String subject;
    private final StreamDirectory directory;
    private final SetNodes nodes;
    private final Spool spool;
    private final Duration interval;

    private Timeline timeline = new Timeline();
    private final Deque<Flush> flushes = new ArrayDeque<>();

    /// The segments that were uploaded during a listing, which may have missed them; null at other times.
    private @Nullable List<Segment> uploadedSinceListing;

    private String id = "";
    private long markedOffset = -1;
    private long markedMillis;
    private long wantedOffset = Long.MAX_VALUE;
    private long finishedNanos = System.nanoTime();

    /// @param subject begins its messages
    /// @param interval the longest time between two segments
    ArchivedStream(String subject, StreamDirectory directory, SetNodes nodes, Spool spool, Duration interval) {
        this.subject = subject;
        this.directory = directory;
        this.nodes = nodes;
        this.spool = spool;
        this.interval = interval;
    }

    String subject() {
        return subject;
    }

    StreamDirectory directory() {
        return directory;
    }

    SetNodes nodes() {
        return nodes;
    }

    Spool spool() {
        return spool;
    }

    // ---- What the store has

    synchronized <T> T read(Function<Timeline, T> query) {
        return query.apply(timeline);
    }

    boolean canRestore(StreamPosition position) {
        return read(known -> known.to(position).isPresent());
    }

    /// The latest flushes before which the stream can be restored.
    synchronized List<Flush> flushes() {
        return flushes.stream().filter(flush -> canRestore(flush.before())).toList();
    }

    /// Lists the store, and so notices files that retention or anyone else has deleted. No base may be saved meanwhile.
    void reload() throws IOException {
        List<Segment> late = new ArrayList<>();
        synchronized (this) {
            uploadedSinceListing = late;
        }
        try {
            Timeline listed = directory.timeline(Set.of());
            synchronized (this) {
                long lastListed = listed.lastSegment().map(Segment::number).orElse(0L);
                late.stream().filter(segment -> segment.number() > lastListed).forEach(listed::add);
                timeline = listed;
            }
        } finally {
            synchronized (this) {
                uploadedSinceListing = null;
            }
        }
    }

    synchronized void add(Segment segment) {
        timeline.add(segment);
        if (uploadedSinceListing != null) {
            uploadedSinceListing.add(segment);
        }
    }

    synchronized void add(Base base) {
        timeline.add(base);
    }

    synchronized void add(Flush flush) {
        flushes.add(flush);
        if (flushes.size() > MAX_FLUSHES) {
            flushes.removeFirst();
        }
    }

    // ---- How far the stream has been read

    /// A connection's first segment ends at once, so that a gap gets its base without delay.
    synchronized void began(String replicationId) {
        id = replicationId;
        markedOffset = -1;
        wantedOffset = 0;
        notifyAll();
    }

    /// Ends the segment as soon as it has this offset.
    synchronized void uploadThrough(long offset) {
        wantedOffset = wantedOffset == Long.MAX_VALUE ? offset : Math.max(wantedOffset, offset);
    }

    @Override
    public synchronized boolean marked(StreamPosition position, long millis) {
        markedOffset = position.offset();
        markedMillis = millis;
        notifyAll();
        boolean isWanted = markedOffset >= wantedOffset;
        wantedOffset = isWanted ? Long.MAX_VALUE : wantedOffset;
        return isWanted || System.nanoTime() - finishedNanos >= interval.toNanos();
    }

    @Override
    public synchronized void finished(Spool.Entry entry) {
        finishedNanos = System.nanoTime();
        spool.add(entry);
    }

    /// Waits until the stream has passed a position, which in a quorum mode is then committed.
    ///
    /// @return the time of a mark at or after it
    synchronized long awaitMark(StreamPosition position, Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (id.equals(position.id()) && markedOffset < position.offset()) {
            long leftNanos = deadline - System.nanoTime();
            if (leftNanos <= 0) {
                throw new IOException("the stream has not reached the base within " + timeout.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        if (!id.equals(position.id())) {
            throw new IOException("the master has changed");
        }
        return markedMillis;
    }
}
