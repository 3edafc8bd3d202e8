package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/// Summarizes the cuts of a sharded set's archive, in memory that does not grow with their number.
public final class CutTimeline {
    /// A window survives a failover, during which a cut or two are missed.
    private static final int MAX_INTERVALS = 3;

    private static final long SLACK_MILLIS = 5_000;

    /// Consecutive cuts of the same shards.
    ///
    /// @param joinsPrevious whether the cut before its first one was of other shards, but in time
    private record Stretch(Window times, long shards, boolean joinsPrevious) {}

    private final List<Stretch> stretches = new ArrayList<>();
    private Optional<Cut> last = Optional.empty();

    /// Adds a cut. One that is not later than the last is ignored.
    public void add(Cut cut) {
        if (last.filter(known -> known.millis() >= cut.millis()).isPresent()) {
            return;
        }
        boolean isInTime = last.filter(known -> standsFor(known, cut.millis())).isPresent();
        if (isInTime && stretches.getLast().shards == cut.shards()) {
            Stretch extended = stretches.removeLast();
            stretches.add(new Stretch(
                    new Window(extended.times.fromMillis(), cut.millis()), cut.shards(), extended.joinsPrevious));
        } else {
            stretches.add(new Stretch(new Window(cut.millis(), cut.millis()), cut.shards(), isInTime));
        }
        last = Optional.of(cut);
    }

    /// Whether a restore to this time may use an earlier cut.
    public static boolean standsFor(Cut cut, long millis) {
        long maxMillis =
                Duration.ofSeconds(cut.intervalSeconds() * MAX_INTERVALS).toMillis() + SLACK_MILLIS;
        return millis >= cut.millis() && millis - cut.millis() <= maxMillis;
    }

    public Optional<Cut> last() {
        return last;
    }

    /// Every shard that any cut names.
    public Set<Integer> shards() {
        return stretches.stream()
                .flatMap(stretch -> Cut.indexes(stretch.shards).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The times that the cuts cover, less those for which the files of one of their shards are incomplete.
    public Windows windows(IntFunction<Windows> ofShard) {
        List<Window> all = new ArrayList<>();
        for (int i = 0; i < stretches.size(); i++) {
            Stretch stretch = stretches.get(i);
            boolean isJoined = i + 1 < stretches.size() && stretches.get(i + 1).joinsPrevious;
            long toMillis = isJoined ? stretches.get(i + 1).times.fromMillis() : stretch.times.toMillis();
            Windows covered = Windows.of(List.of(new Window(stretch.times.fromMillis(), toMillis)));
            for (int shard : Cut.indexes(stretch.shards)) {
                covered = covered.intersect(ofShard.apply(shard));
            }
            all.addAll(covered.list());
        }
        return Windows.of(all);
    }
}
