package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.SegmentSizes;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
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
    private final StreamTail tail;
    private final Supplier<ArchiveClock.Now> clocks;
    private final ArchiveClock clock = new ArchiveClock();

    private Timeline timeline = new Timeline();
    private SegmentSizes sizes = new SegmentSizes();
    private boolean isWriting;
    private final Deque<Flush> flushes = new ArrayDeque<>();

    /// The segments that were uploaded during a listing, which may have missed them; null at other times.
    private @Nullable List<Upload> uploadedSinceListing;

    private record Upload(Segment segment, long bytes) {}

    private String id = "";
    private long markedOffset = -1;
    private long markedMillis;

    /// @param subject begins its messages
    /// @param interval the longest time for which a write waits in the open segment
    ArchivedStream(
            String subject,
            StreamDirectory directory,
            SetNodes nodes,
            Spool spool,
            Duration interval,
            Supplier<ArchiveClock.Now> clocks) {
        this.subject = subject;
        this.directory = directory;
        this.nodes = nodes;
        this.spool = spool;
        this.tail = new StreamTail(interval);
        this.clocks = clocks;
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

    ArchiveClock clock() {
        return clock;
    }

    ArchiveClock.Now now() {
        return clocks.get();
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
    void reload(StreamDirectory.SegmentVisitor visitor) throws IOException {
        List<Upload> late = new ArrayList<>();
        long lastNumber;
        synchronized (this) {
            uploadedSinceListing = late;
            // A listing is no snapshot: of the uploads during it, it may have any.
            lastNumber = isWriting ? sizes.lastNumber() : Long.MAX_VALUE;
        }
        try {
            SegmentSizes listedSizes = new SegmentSizes();
            Timeline listed = directory.timeline(Set.of(), lastNumber, (segment, bytes) -> {
                listedSizes.add(segment.number(), bytes);
                visitor.visit(segment, bytes);
            });
            synchronized (this) {
                timeline = listed;
                sizes = listedSizes;
                uploadedSinceListing = null;
                late.forEach(upload -> add(upload.segment, upload.bytes));
            }
        } finally {
            synchronized (this) {
                uploadedSinceListing = null;
            }
        }
    }

    /// Continues after the listed files. From now on, only this archiver's uploads extend the timeline.
    synchronized void beginWriting() {
        isWriting = true;
        clock.continueAfter(timeline.latestMillis().orElse(0L));
        tail.continueAfter(timeline.lastSegment());
    }

    /// @param bytes its stored size
    synchronized void add(Segment segment, long bytes) {
        timeline.add(segment);
        sizes.add(segment.number(), bytes);
        if (uploadedSinceListing != null) {
            uploadedSinceListing.add(new Upload(segment, bytes));
        }
    }

    synchronized void deleted(Segment segment, long bytes) {
        sizes.remove(segment.number(), bytes);
    }

    synchronized SegmentSizes sizes() {
        return sizes.copy();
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

    StreamTail tail() {
        return tail;
    }

    /// A position that the store can restore, and that has the data of this one.
    Optional<StreamPosition> storedWithDataOf(StreamPosition position) {
        return canRestore(position)
                ? Optional.of(position)
                : idleSpan().filter(span -> span.contains(position)).map(StreamTail.IdleSpan::from);
    }

    /// The time up to which the stream has had no write since its latest restorable point; 0 if that is unknown.
    long idleUntilMillis() {
        return idleSpan().map(StreamTail.IdleSpan::toMillis).orElse(0L);
    }

    private Optional<StreamTail.IdleSpan> idleSpan() {
        return read(Timeline::lastSegment).flatMap(tail::idleAfter).filter(span -> canRestore(span.from()));
    }

    synchronized void began(String replicationId) {
        id = replicationId;
        markedOffset = -1;
        tail.connected();
        notifyAll();
    }

    @Override
    public void changed() {
        tail.changed();
    }

    @Override
    public long cutMillisAt(StreamPosition position) {
        return tail.cutMillisAt(position);
    }

    @Override
    public OptionalLong label(CommandScanner.Kind kind, long masterMillis) {
        return kind == CommandScanner.Kind.TIME_NOTICE
                ? clock.ofNotice(masterMillis, now())
                : clock.ofRecord(masterMillis, now());
    }

    @Override
    public long presentMillis() {
        return clock.estimate(now());
    }

    @Override
    public synchronized boolean marked(StreamPosition position, long millis) {
        markedOffset = position.offset();
        markedMillis = millis;
        notifyAll();
        return tail.marked(position, millis, now().steadyMillis());
    }

    @Override
    public synchronized void finished(Spool.Entry entry) {
        tail.finished(entry.segment(), now().steadyMillis());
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
