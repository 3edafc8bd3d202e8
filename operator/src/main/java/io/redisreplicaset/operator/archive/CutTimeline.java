package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Summarizes the cuts of a sharded set's archive, in memory that does not grow with their number.
public final class CutTimeline {
    /// A window survives a failover, during which a cut or two are missed.
    private static final int MAX_INTERVALS = 3;

    private static final long SLACK_MILLIS = 5_000;

    /// Consecutive cuts of the same shards.
    ///
    /// @param joinsPrevious whether the cut before its first one was of other shards, but in time
    public record Stretch(long fromMillis, Cut last, boolean joinsPrevious) {}

    private final List<Stretch> stretches = new ArrayList<>();

    public static CutTimeline of(List<Stretch> stretches) {
        CutTimeline timeline = new CutTimeline();
        timeline.stretches.addAll(stretches);
        return timeline;
    }

    public List<Stretch> stretches() {
        return List.copyOf(stretches);
    }

    /// The timeline after the cuts before a time are deleted.
    public CutTimeline since(long millis) {
        return of(stretches.stream()
                .filter(stretch -> stretch.last.millis() >= millis)
                .map(stretch -> new Stretch(Math.max(millis, stretch.fromMillis), stretch.last, stretch.joinsPrevious))
                .toList());
    }

    /// Adds a cut, unless earlier ones [#cover] its time. It need not be the latest: a clock may have been ahead.
    public void add(Cut cut) {
        if (cover(cut.millis())) {
            return;
        }
        int next = indexAfter(cut.millis());
        boolean isInTime = next > 0 && isContinued(stretches.get(next - 1).last, cut);
        if (isInTime && stretches.get(next - 1).last.shards() == cut.shards()) {
            Stretch extended = stretches.get(next - 1);
            stretches.set(next - 1, new Stretch(extended.fromMillis, cut, extended.joinsPrevious));
        } else {
            stretches.add(next, new Stretch(cut.millis(), cut, isInTime));
        }
    }

    /// Whether the cuts already have this time, so that another cut there would change what it restores.
    public boolean cover(long millis) {
        int next = indexAfter(millis);
        return next > 0 && times(next - 1).contains(millis);
    }

    private int indexAfter(long millis) {
        int index = stretches.size();
        while (index > 0 && stretches.get(index - 1).fromMillis > millis) {
            index--;
        }
        return index;
    }

    private Window times(int index) {
        Stretch stretch = stretches.get(index);
        boolean isJoined = index + 1 < stretches.size() && stretches.get(index + 1).joinsPrevious;
        return new Window(stretch.fromMillis, isJoined ? stretches.get(index + 1).fromMillis : stretch.last.millis());
    }

    /// The time of the last cut whose shards differ from those of the cut before it; 0 if there is none.
    public long reshardedMillis() {
        for (int i = stretches.size() - 1; i > 0; i--) {
            if (stretches.get(i).last.shards() != stretches.get(i - 1).last.shards()) {
                return stretches.get(i).fromMillis;
            }
        }
        return 0;
    }

    /// Whether a restore to this time may use an earlier cut.
    public static boolean standsFor(Cut cut, long millis) {
        long maxMillis =
                Duration.ofSeconds(cut.intervalSeconds() * MAX_INTERVALS).toMillis() + SLACK_MILLIS;
        return millis >= cut.millis() && millis - cut.millis() <= maxMillis;
    }

    /// Whether a cut stands for all times until the next one: that came in time, or found no write since.
    public static boolean isContinued(Cut cut, Cut next) {
        return standsFor(cut, next.millis()) || (next.isIdle() && next.sinceMillis() == cut.millis());
    }

    /// The cuts that may be the newest, given the label of the latest write: the last of the stretch that had begun by
    /// then, and of each later one. There are several only if a clock was wrong.
    public List<Cut> lastSince(long millis) {
        return stretches.subList(Math.max(0, indexAfter(millis) - 1), stretches.size()).stream()
                .map(Stretch::last)
                .toList();
    }

    /// Every shard that any cut names.
    public Set<Integer> shards() {
        return stretches.stream()
                .flatMap(stretch -> Cut.indexes(stretch.last.shards()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The times that the cuts cover.
    public Windows times() {
        return Windows.of(
                IntStream.range(0, stretches.size()).mapToObj(this::times).toList());
    }

    /// The times that the cuts cover, less those for which the files of one of their shards are incomplete.
    public Windows windows(IntFunction<Windows> ofShard) {
        Map<Integer, Windows> byShard = new HashMap<>();
        List<Window> all = new ArrayList<>();
        for (int i = 0; i < stretches.size(); i++) {
            Windows covered = Windows.of(List.of(times(i)));
            for (int shard : Cut.indexes(stretches.get(i).last.shards())) {
                covered = covered.intersect(byShard.computeIfAbsent(shard, ofShard::apply));
            }
            all.addAll(covered.list());
        }
        return Windows.of(all);
    }
}
