package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The latest cut of an archive, with its content. It names an idle shard's last stored position, and so proves that
/// the shard had no write between the end of its segments and the cut.
public record LastCut(long millis, Map<Integer, StreamPosition> positions) {
    public static final LastCut NONE = new LastCut(0, Map.of());

    /// The times for which a shard's files are complete.
    public Windows windows(int shard, Timeline timeline) {
        Windows own = timeline.windows();
        if (own.list().isEmpty() || !canRestore(shard, timeline)) {
            return own;
        }
        List<Window> extended = new ArrayList<>(own.list());
        Window last = extended.removeLast();
        extended.add(new Window(last.fromMillis(), Math.max(last.toMillis(), millis)));
        return new Windows(List.copyOf(extended));
    }

    /// The last time that is archived for a shard, by its segments or by this cut.
    public Optional<Long> latestMillis(int shard, Timeline timeline) {
        return timeline.latestMillis().map(own -> canRestore(shard, timeline) ? Math.max(own, millis) : own);
    }

    private boolean canRestore(int shard, Timeline timeline) {
        return Optional.ofNullable(positions.get(shard)).flatMap(timeline::to).isPresent();
    }
}
