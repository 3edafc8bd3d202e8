package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Cuts one replication stream into segments, and puts time marks between its transactions. A mark `#<Unix
/// milliseconds>` says that the writes before it had run by that time, and those after it had not.
///
/// Marks come from the master: from its notices while the archiver keeps up, and from its time records also when it
/// catches up. A set that follows a source has no records of its own, so the time of what the archiver has missed
/// there is unknown. Such writes are archived, but lie outside the windows, as do those while a clock is in doubt.
/// Confined to one thread.
final class SegmentWriter {
    /// A segment ends at the first mark beyond this size.
    static final long MAX_BYTES = 16L << 20;

    /// Without a mark, it ends at the first transaction beyond this size.
    private static final long MAX_UNMARKED_BYTES = 4 * MAX_BYTES;

    /// The writes after a time record ran within its slot of the master's clock.
    private static final long SLOT_MILLIS = 100;

    private static final int MAX_FLUSHES = 8;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final long NO_TIME = 0;

    /// What the writer needs to know of the rest of the archiver.
    interface Listener {
        /// The label for the time in a notice or a record; empty if that cannot be trusted.
        OptionalLong label(CommandScanner.Kind kind, long masterMillis);

        /// The label of the present.
        long presentMillis();

        /// Reports that the data may no longer be that of the last finished segment.
        void changed();

        /// The time of a stored cut that names this position; 0 if none is known.
        long cutMillisAt(StreamPosition position);

        /// Reports a mark, and returns whether the segment should end there.
        boolean marked(StreamPosition position, long millis);

        void finished(Spool.Entry entry);
    }

    private final Spool spool;
    private final Listener listener;

    // The end of the last finished segment. Its time is known only if it ended at a mark.
    private Optional<StreamPosition> archived;
    private long lastMillis;
    private long number;

    /// An offset after which the finished segments have no write. An earlier archiver's may have one anywhere.
    private long archivedWriteOffset;

    private String id = "";
    private String parentId = "";
    private long offset;

    /// Like [#archivedWriteOffset], for the stream of the present connection.
    private long writeOffset;

    private long slotEndMillis = NO_TIME;
    private boolean isInTransaction;
    private long transactionOffset;
    private boolean hasUnmarkedWrites;
    private boolean hasMarkedSinceBegin;

    // The open segment. It is cut back to its last mark if the connection breaks.
    private @Nullable OutputStream out;
    private long firstOffset;
    private long fromMillis;
    private long bytes;
    private long markedBytes;
    private long markedOffset;
    private boolean hasNewMark;
    private boolean hasChanges;
    private final List<Flush> flushes = new ArrayList<>();

    /// @param last the segment to continue
    SegmentWriter(Spool spool, Optional<Segment> last, Listener listener) {
        this.spool = spool;
        this.listener = listener;
        this.archived = last.map(Segment::end);
        this.lastMillis = last.filter(Segment::endsAtMark)
                .flatMap(Segment::times)
                .map(Window::toMillis)
                .orElse(NO_TIME);
        this.number = last.map(segment -> segment.number() + 1).orElse(1L);
        this.archivedWriteOffset = last.map(Segment::lastOffset).orElse(0L);
    }

    /// The position after which the next connection should begin; empty for a new archive.
    Optional<StreamPosition> position() {
        return archived;
    }

    /// Prepares for an [#end] that keeps the bytes up to an offset, and returns whether that is possible now. The
    /// writes of one time record stay together.
    boolean tryToEndAfter(long wantedOffset) throws IOException {
        if (hasMarkedSinceBegin && markedOffset >= wantedOffset) {
            return true;
        }
        if (offset < wantedOffset || isInTransaction || slotEndMillis != NO_TIME) {
            return false;
        }
        if (lastMillis == NO_TIME || hasUnmarkedWrites) {
            finishUnmarked();
        } else {
            writeMark(lastMillis);
        }
        return true;
    }

    /// Begins the bytes of a new connection.
    ///
    /// @param start the master's replication id, and the offset before the first byte
    /// @param isGap whether those bytes continue nothing that was archived
    void begin(StreamPosition start, boolean isGap) throws IOException {
        if (isGap || archived.filter(end -> end.offset() == start.offset()).isEmpty()) {
            storeTimeUntilCut();
            listener.changed();
            lastMillis = NO_TIME;
        }
        id = start.id();
        parentId = isGap ? id : archived.map(StreamPosition::id).orElse(id);
        offset = start.offset();
        writeOffset = isGap ? offset : Math.min(archivedWriteOffset, offset);
        slotEndMillis = NO_TIME;
        isInTransaction = false;
        hasUnmarkedWrites = false;
        hasMarkedSinceBegin = false;
        open();
    }

    /// Cuts may have gone on after an idle shard's last segment. An empty segment keeps their times in the windows,
    /// which only the last cut of an archive can extend.
    private void storeTimeUntilCut() throws IOException {
        long cutMillis = archived.map(listener::cutMillisAt).orElse(NO_TIME);
        if (lastMillis != NO_TIME && cutMillis > lastMillis) {
            id = archived.orElseThrow().id();
            parentId = id;
            offset = archived.orElseThrow().offset();
            writeOffset = archivedWriteOffset;
            open();
            writeMark(cutMillis);
            finish(true);
        }
    }

    /// Archives the command that the scanner has begun to read.
    ///
    /// @param setId the set whose time records count; any others are those of its source
    void take(CommandScanner.Kind kind, CommandScanner scanner, String setId) throws IOException {
        if (!isInTransaction) {
            transactionOffset = offset;
        }
        switch (kind) {
            case END -> throw new EOFException();
            case MARK -> throw new ProtocolException("expected a command, got a comment");
            case TIME_NOTICE -> {
                OptionalLong label = listener.label(kind, millis(scanner.value()));
                if (label.isPresent()) {
                    mark(label.getAsLong());
                } else {
                    endWindow();
                }
                long _ = scanner.skip();
                return;
            }
            case TIME_RECORD -> {
                if (scanner.value().endsWith(" " + setId)) {
                    takeRecord(
                            millis(scanner.value().substring(0, scanner.value().indexOf(' '))));
                }
            }
            // The next master, or the next stage of an import, may write no time records.
            case EPOCH_MARKER -> endSlot(Long.MAX_VALUE);
            case FLUSHALL, FLUSHDB -> noteFlush(kind.name());
            case WRITE -> hasUnmarkedWrites = true;
            case MULTI -> isInTransaction = true;
            case EXEC -> isInTransaction = false;
            case STATE, CONTEXT, TRANSIENT -> {}
        }
        if (!hasChanges && isReplayed(kind)) {
            hasChanges = true;
            listener.changed();
        }
        long length = scanner.copyTo(Objects.requireNonNull(out));
        offset += length;
        bytes += length;
        if (isWrite(kind)) {
            writeOffset = offset;
        }
        if (bytes > MAX_UNMARKED_BYTES && !isInTransaction) {
            finishUnmarked();
        }
    }

    private static boolean isReplayed(CommandScanner.Kind kind) {
        return switch (kind) {
            case WRITE, FLUSHALL, FLUSHDB, MULTI, EXEC, STATE, CONTEXT -> true;
            case TRANSIENT, EPOCH_MARKER, TIME_RECORD, TIME_NOTICE, MARK, END -> false;
        };
    }

    /// Whether a set that drops the command has lost something.
    private static boolean isWrite(CommandScanner.Kind kind) {
        return switch (kind) {
            case WRITE, FLUSHALL, FLUSHDB, STATE -> true;
            case MULTI, EXEC, CONTEXT, TRANSIENT, EPOCH_MARKER, TIME_RECORD, TIME_NOTICE, MARK, END -> false;
        };
    }

    private void takeRecord(long masterMillis) throws IOException {
        OptionalLong label = listener.label(CommandScanner.Kind.TIME_RECORD, masterMillis);
        if (label.isPresent()) {
            mark(label.getAsLong());
            slotEndMillis = label.getAsLong() + SLOT_MILLIS - masterMillis % SLOT_MILLIS;
        } else if (!isInTransaction) {
            endSlot(Long.MAX_VALUE);
        }
    }

    /// Keeps the time until the next mark out of the windows, even if nothing is written in it.
    private void endWindow() throws IOException {
        if (lastMillis != NO_TIME && !isInTransaction) {
            endSlot(Long.MAX_VALUE);
            finishUnmarked();
        }
    }

    private static long millis(String text) throws ProtocolException {
        if (!text.matches("[1-9][0-9]{0,14}")) {
            throw new ProtocolException("expected a time in Unix milliseconds, got '" + text + "'");
        }
        return Long.parseLong(text);
    }

    private void noteFlush(String command) {
        hasUnmarkedWrites = true;
        if (flushes.size() < MAX_FLUSHES) {
            long millis = lastMillis == NO_TIME ? listener.presentMillis() : lastMillis;
            flushes.add(new Flush(millis, new StreamPosition(id, transactionOffset), command));
        }
    }

    private void mark(long millis) throws IOException {
        if (isInTransaction) {
            return;
        }
        endSlot(millis);
        boolean hasLostTrack = hasUnmarkedWrites && millis - lastMillis > Windows.PRECISION_MILLIS;
        if (lastMillis != NO_TIME && (hasLostTrack || millis < lastMillis)) {
            finishUnmarked();
        }
        writeMark(millis);
        if (listener.marked(new StreamPosition(id, offset), millis) || bytes > MAX_BYTES) {
            finish(true);
            open();
        }
    }

    /// Marks the end of the writes that followed a time record.
    private void endSlot(long nowMillis) throws IOException {
        if (slotEndMillis != NO_TIME && hasUnmarkedWrites) {
            writeMark(nowMillis < lastMillis ? slotEndMillis : Math.min(nowMillis, slotEndMillis));
        }
        slotEndMillis = NO_TIME;
    }

    /// Of several marks at one offset, only the first is written: a restore to any of them has the same data.
    private void writeMark(long millis) throws IOException {
        if (offset > markedOffset) {
            byte[] line = ("#" + millis + "\r\n").getBytes(StandardCharsets.US_ASCII);
            Objects.requireNonNull(out).write(line);
            bytes += line.length;
        }
        fromMillis = fromMillis == NO_TIME ? millis : fromMillis;
        lastMillis = millis;
        markedBytes = bytes;
        markedOffset = offset;
        hasNewMark = true;
        hasMarkedSinceBegin = true;
        hasUnmarkedWrites = false;
    }

    /// Ends the segment here, and begins the next one without a time.
    private void finishUnmarked() throws IOException {
        markedBytes = bytes;
        markedOffset = offset;
        finish(false);
        lastMillis = NO_TIME;
        open();
    }

    /// Ends the bytes of a connection. Those after the last mark are dropped, and requested again.
    void end() throws IOException {
        if (out == null) {
            return;
        }
        if (hasNewMark) {
            finish(true);
            return;
        }
        OutputStream unused = out;
        out = null;
        unused.close();
        Files.delete(spool.file(number));
    }

    private void open() throws IOException {
        out = new BufferedOutputStream(Files.newOutputStream(spool.file(number)), BUFFER_BYTES);
        firstOffset = offset + 1;
        fromMillis = lastMillis;
        bytes = 0;
        markedBytes = 0;
        markedOffset = offset;
        hasNewMark = false;
        hasChanges = false;
        flushes.clear();
    }

    private void finish(boolean endsAtMark) throws IOException {
        OutputStream full = Objects.requireNonNull(out);
        out = null;
        long toMillis = lastMillis;
        // If the disk fails here, the segment is read again, and its marks must not count meanwhile.
        lastMillis = fromMillis;
        full.close();
        Path file = spool.file(number);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (channel.truncate(markedBytes).size() != markedBytes) {
                throw new IOException(file + " is incomplete");
            }
        }
        lastMillis = toMillis;
        Optional<Window> times = Optional.of(new Window(fromMillis, toMillis)).filter(_ -> fromMillis != NO_TIME);
        Segment segment = new Segment(number++, times, endsAtMark, id, firstOffset, markedOffset, parentId, "");
        long archivedOffset = archived.map(StreamPosition::offset).orElse(0L);
        if (!parentId.equals(id) && archivedWriteOffset < firstOffset && archivedOffset >= firstOffset) {
            segment = segment.withParentIdleThrough(archivedOffset);
        }
        archivedWriteOffset = writeOffset;
        parentId = id;
        archived = Optional.of(segment.end());
        List<Flush> included = flushes.stream()
                .filter(flush -> flush.before().offset() < markedOffset)
                .toList();
        listener.finished(new Spool.Entry(file, markedBytes, segment, included));
    }
}
