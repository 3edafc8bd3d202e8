package io.redisreplicaset.operator.placement;

import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides when the moves of [MasterSpread] happen: one at a time, after a calm period, and with a backoff for each
/// shard. Losing its memory only resets those timers.
public final class SpreadPacer {
    /// How long the set must be healthy and unchanged before each move. Also how long a move may take to begin.
    public static final Duration CALM = Duration.ofSeconds(15);

    static final Duration MIN_BACKOFF = Duration.ofMinutes(1);
    static final Duration MAX_BACKOFF = Duration.ofHours(1);

    /// The time in which a shard is not moved again, whether its move failed or a failover undid it.
    private record Backoff(Duration length, Instant until) {}

    private final Map<Integer, Backoff> backoffs = new HashMap<>();
    private List<MasterSpread.Shard> seen = List.of();
    private Optional<MasterSpread.Move> current = Optional.empty();
    private Instant dueAt = Instant.MAX;

    /// Returns the move that should be under way now.
    ///
    /// @param shards all shards, or none while no master may move
    public Optional<MasterSpread.Move> step(List<MasterSpread.Shard> shards, Instant now) {
        boolean isDue = !now.isBefore(dueAt);
        if (!shards.equals(seen) || (isDue && current.isPresent())) {
            seen = List.copyOf(shards);
            current = Optional.empty();
            dueAt = shards.isEmpty() ? Instant.MAX : now.plus(CALM);
        } else if (isDue) {
            current = MasterSpread.next(shards.stream()
                    .map(shard -> isBackingOff(shard, now) ? shard.pinned() : shard)
                    .toList());
            current.ifPresent(move -> backOff(move.shard().index(), now));
            dueAt = current.isPresent() ? now.plus(CALM) : nextEndOfBackoff(now);
        }
        return current;
    }

    /// When [#step] must be called again, even if nothing has changed.
    public Instant dueAt() {
        return dueAt;
    }

    private boolean isBackingOff(MasterSpread.Shard shard, Instant now) {
        Backoff backoff = backoffs.get(shard.index());
        return backoff != null && now.isBefore(backoff.until);
    }

    private void backOff(int shard, Instant now) {
        Backoff last = backoffs.get(shard);
        Duration length = last == null || now.isAfter(last.until.plus(MAX_BACKOFF))
                ? MIN_BACKOFF
                : Deadlines.doubled(last.length, 1, MAX_BACKOFF);
        backoffs.put(shard, new Backoff(length, now.plus(length)));
    }

    private Instant nextEndOfBackoff(Instant now) {
        return backoffs.values().stream()
                .map(Backoff::until)
                .filter(now::isBefore)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }
}
