package io.redisreplicaset.operator.archive;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// Finds the losses of one replication stream in the names of its segments. Its memory grows with the replication ids.
/// Not thread-safe.
///
/// Offsets survive a failover and a restart. So a set has lost archived writes if a new replication id begins before
/// the end of the previous one, unless its first segment says that the bytes in between have no write:
///
/// ```
///   ├── id A ──────────┬─────┤                 a rollback: B continues A at an earlier offset
///                      └── id B ───┤
///   ├── id C ──┤                               a reset: C, after B, begins again
///                    ├── id D ──┤              no loss: D, after C, follows a gap
/// ```
public final class LossFinder {
    /// The size of a PING, which is shorter than any write. An idle master sends them too.
    private static final long PING_BYTES = 14;

    /// A stream that is shorter than this has little more than its first epoch marker.
    private static final long NEW_STREAM_BYTES = 4_096;

    /// The archived part of the stream of one replication id.
    private static final class Branch {
        final Optional<Branch> previous;
        final boolean continuesPrevious;
        final long startOffset;
        final long previousIdleOffset;
        long lastOffset;
        long lastMillis;

        Branch(Optional<Branch> previous, Segment first) {
            this.previous = previous;
            this.continuesPrevious = !first.parentId().equals(first.id());
            this.startOffset = first.firstOffset() - 1;
            this.previousIdleOffset = first.parentIdleOffset();
        }

        /// A master that had the previous id's last offset would have continued it, so a gap needs no margin.
        Optional<Loss> loss() {
            return previous.filter(before -> !droppedNoWriteOf(before))
                    .map(before ->
                            new Loss(before.lastMillis, resets(before), before.lastOffset - startOffset, List.of()))
                    .filter(loss -> continuesPrevious ? loss.bytes() > PING_BYTES : loss.bytes() >= 0);
        }

        /// A second archiver may have stored more of the previous id than the one that named the first segment.
        private boolean droppedNoWriteOf(Branch before) {
            return continuesPrevious && before.lastOffset <= previousIdleOffset;
        }

        /// A restart from an older snapshot may leave a gap too, but usually keeps most of the offset.
        private boolean resets(Branch before) {
            return !continuesPrevious && startOffset < Math.max(NEW_STREAM_BYTES, before.lastOffset / 2);
        }
    }

    private final SequencedMap<String, Branch> branches = new LinkedHashMap<>();

    /// Adds the next segment, in the order of their numbers. Those of two archivers may overlap.
    void add(Segment segment) {
        Branch branch = branches.get(segment.id());
        if (branch == null) {
            Optional<Branch> previous = segment.parentId().equals(segment.id())
                    ? branches.sequencedValues().reversed().stream().findFirst()
                    : Optional.ofNullable(branches.get(segment.parentId()));
            branch = new Branch(previous, segment);
            branches.put(segment.id(), branch);
        }
        if (segment.lastOffset() >= branch.lastOffset) {
            branch.lastOffset = segment.lastOffset();
            branch.lastMillis = segment.times().map(Window::toMillis).orElse(branch.lastMillis);
        }
    }

    /// All losses, the oldest first.
    public List<Loss> all() {
        return branches.values().stream()
                .flatMap(branch -> branch.loss().stream())
                .toList();
    }

    /// The losses that the data under a replication id has suffered, the oldest first.
    public List<Loss> before(String id) {
        return leadingTo(id).stream().flatMap(branch -> branch.loss().stream()).toList();
    }

    /// The last archived time before the data under a replication id may have been replaced, which is how a user
    /// undoes a loss. An import looks like a failover during a gap, so the archive cannot prove it.
    public Optional<Instant> possibleImportBefore(String id) {
        return leadingTo(id).reversed().stream()
                .filter(branch -> !branch.continuesPrevious && branch.loss().isEmpty())
                .flatMap(branch -> branch.previous.stream())
                .map(before -> Instant.ofEpochMilli(before.lastMillis))
                .findFirst();
    }

    private List<Branch> leadingTo(String id) {
        List<Branch> path = new ArrayList<>();
        for (Optional<Branch> at = Optional.ofNullable(branches.get(id)); at.isPresent(); at = at.get().previous) {
            path.addFirst(at.get());
        }
        return path;
    }
}
