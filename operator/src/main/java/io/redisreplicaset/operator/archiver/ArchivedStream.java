package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// What the threads that archive one replication stream share: how far it has been read, and what the store has.
/// Thread-safe.
final class ArchivedStream implements SegmentWriter.Listener {
    private final String subject;
    private final StoredStream stored;
    private final SetNodes nodes;
    private final Spool spool;
    private final StreamTail tail;
    private final Supplier<ArchiveClock.Now> clocks;
    private final ArchiveClock clock = new ArchiveClock();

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
        this.stored = new StoredStream(directory);
        this.nodes = nodes;
        this.spool = spool;
        this.tail = new StreamTail(interval);
        this.clocks = clocks;
    }

    String subject() {
        return subject;
    }

    StreamDirectory directory() {
        return stored.directory();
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

    StoredStream stored() {
        return stored;
    }

    <T> T read(Function<Timeline, T> query) {
        return stored.read(query);
    }

    boolean canRestore(StreamPosition position) {
        return read(known -> known.to(position).isPresent());
    }

    /// Continues after the listed files.
    void beginWriting() {
        clock.continueAfter(read(Timeline::latestMillis).orElse(0L));
        tail.continueAfter(read(Timeline::lastSegment));
    }

    /// @param bytes its stored size
    void add(Segment segment, long bytes) {
        stored.add(segment, bytes);
    }

    void add(Base base) {
        stored.add(base);
    }

    void add(Flush flush) {
        stored.add(flush);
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

    /// The time without writes that follows the last stored segment.
    Optional<Window> idleTime() {
        return idleSpan().map(StreamTail.IdleSpan::times);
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
