package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.SegmentSizes;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Compares one stream's files with what the archiver has written, and applies the retention to them. A missing or
/// truncated file leaves the timeline, which ends its window and makes a base due. Confined to the thread that takes
/// the bases, so that retention cannot delete the segments of a base that is still being saved.
final class StreamAudit {
    /// The budget of the checks, which limits their cost in a small archive.
    private static final Duration TIME_PER_REQUEST = Duration.ofSeconds(30);

    /// Overrides that budget in a large archive.
    static final Duration MAX_INTERVAL = Duration.ofMinutes(10);

    /// One for the bases, and one for the segments.
    private static final int MIN_REQUESTS = 2;

    private static final int FILES_PER_REQUEST = 1_000;

    /// How long a loss stays reported, so that a poll sees it.
    private static final Duration REPORTED_FOR = Duration.ofMinutes(5);

    /// The size of a gzip file without content.
    private static final long MIN_SEGMENT_BYTES = 20;

    private final ArchivedStream stream;

    /// The blocks of [SegmentSizes] whose files must be read back.
    private final Set<Long> suspects = new TreeSet<>();

    private Optional<Expiry> applied = Optional.empty();
    private long dueMillis;
    private volatile Optional<Loss> loss = Optional.empty();

    private record Loss(long fromMillis, long seenSteadyMillis) {}

    StreamAudit(ArchivedStream stream) {
        this.stream = stream;
        postpone(MIN_REQUESTS);
    }

    /// Checks the names and sizes of all bases and segments, and returns whether that was due.
    boolean checkIfDue() throws IOException {
        if (stream.now().steadyMillis() < dueMillis) {
            return false;
        }
        postpone(MIN_REQUESTS);
        Set<Base> missing = new HashSet<>(stream.read(Timeline::bases));
        applied.ifPresent(expiry -> missing.removeIf(expiry::includes));
        int requests = requests(StreamDirectory.FILES_PER_BASE * missing.size());
        stream.directory().bases().forEach(missing::remove);

        Comparison sizes = new Comparison(stream.sizes());
        try {
            stream.directory().forEachSegment(Segment.DIRECTORY, sizes);
        } finally {
            // A listing that fails late must not start again at once.
            postpone(requests + requests(sizes.files));
        }
        if (!missing.isEmpty() || !sizes.damaged().isEmpty() || !suspects.isEmpty()) {
            checkAll();
        }
        return true;
    }

    private static int requests(int files) {
        return files / FILES_PER_REQUEST + 1;
    }

    private void postpone(int requests) {
        long millis = Math.max(MIN_REQUESTS, requests) * TIME_PER_REQUEST.toMillis();
        dueMillis = stream.now().steadyMillis() + Math.min(millis, MAX_INTERVAL.toMillis());
    }

    /// Lists all files anew, and marks those that have changed.
    void checkAll() throws IOException {
        markResizedBases();
        reload();
        if (suspects.isEmpty()) {
            return;
        }
        stream.directory().markDamagedIn(suspects);
        suspects.clear();
        reload();
    }

    /// A base of 0.4.0 has no file with its size, so a listing alone would take it for complete.
    private void markResizedBases() throws IOException {
        Map<String, Long> known = new HashMap<>();
        stream.read(Timeline::bases).forEach(base -> known.put(base.path(), base.bytes()));
        for (Base listed : stream.directory().bases()) {
            if (known.getOrDefault(listed.path(), listed.bytes()) != listed.bytes()) {
                stream.directory().markDamaged(listed.path());
            }
        }
    }

    private void reload() throws IOException {
        Windows before = stream.read(
                        known -> known.windows().until(known.latestMillis().orElse(0L)))
                .since(applied.map(Expiry::floorMillis).orElse(0L));
        Comparison sizes = new Comparison(stream.sizes());
        stream.reload(sizes);
        suspects.addAll(sizes.damaged());
        before.firstMissingIn(stream.read(Timeline::windows))
                .ifPresent(millis ->
                        loss = Optional.of(new Loss(millis, stream.now().steadyMillis())));
    }

    private static final class Comparison implements StreamDirectory.SegmentVisitor {
        final SegmentSizes expected;
        int files;
        private final SegmentSizes listed = new SegmentSizes();
        private final Set<Long> tooSmall = new TreeSet<>();

        Comparison(SegmentSizes expected) {
            this.expected = expected;
        }

        @Override
        public void visit(Segment segment, long bytes) {
            files++;
            if (segment.number() <= expected.lastNumber()) {
                listed.add(segment.number(), bytes);
            } else if (expected.lastNumber() == 0 && bytes < MIN_SEGMENT_BYTES) {
                // A new archiver knows no sizes.
                tooSmall.add(SegmentSizes.block(segment.number()));
            }
        }

        Set<Long> damaged() {
            Set<Long> blocks = expected.damagedIn(listed);
            blocks.addAll(tooSmall);
            return blocks;
        }
    }

    /// Checks all files, and deletes what no time since the floor needs. The timeline keeps those files until the next
    /// time, but no window shows them.
    void expire(Optional<Long> floorMillis) throws IOException {
        checkAll();
        if (floorMillis.isPresent()) {
            Expiry expiry = stream.read(timeline -> timeline.expiry(floorMillis.get()));
            applied = Optional.of(expiry);
            stream.directory().delete(expiry, stream::deleted);
        }
    }

    /// The latest loss of files, for some minutes; otherwise empty. Thread-safe.
    String warning() {
        return loss.filter(latest -> stream.now().steadyMillis() - latest.seenSteadyMillis < REPORTED_FOR.toMillis())
                .map(latest -> "files that " + Instant.ofEpochMilli(latest.fromMillis)
                        + " needs are missing or truncated. Check the store's lifecycle rules")
                .orElse("");
    }
}
