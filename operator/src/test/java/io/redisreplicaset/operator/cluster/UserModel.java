package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.cluster.ExpectedSet.Primary;
import io.redisreplicaset.operator.cluster.ExpectedSet.Restored;
import io.redisreplicaset.operator.cluster.ExpectedSet.Standby;
import io.redisreplicaset.operator.cluster.ExpectedSet.TakenOver;
import io.redisreplicaset.operator.cluster.ExpectedSet.Unspecified;
import io.redisreplicaset.operator.cluster.ExpectedSet.Yielded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The keys and roles that the manual promises after a sequence of [UserOperation]s. It does no I/O.
final class UserModel {
    private static final String SHARED_KEY = "latest";

    private final Map<String, ExpectedSet> sets = new TreeMap<>();
    private final List<Point> points = new ArrayList<>();

    /// By name, how many sets have had it.
    private final Map<String, Integer> creations = new HashMap<>();

    /// By name, the last cut-over in which the set was the source.
    private final Map<String, TakenOver> yields = new HashMap<>();

    private int cutOvers;

    /// A backup, or a point in an archive. It outlives its set.
    ///
    /// @param creation which of the sets of that name it is from
    record Point(boolean isBackup, Map<String, String> keys, String set, int creation, ExpectedSet.Origin origin) {}

    static Map<String, String> keysOf(UserOperation.Write write) {
        return Map.of(write.value(), write.set(), SHARED_KEY, write.value());
    }

    List<String> names() {
        return List.copyOf(sets.keySet());
    }

    ExpectedSet set(String name) {
        return Objects.requireNonNull(sets.get(name), name);
    }

    List<Point> points() {
        return List.copyOf(points);
    }

    List<String> standbysOf(String source) {
        return names().stream()
                .filter(name -> set(name).role().equals(new Standby(source)))
                .toList();
    }

    /// @param operation one that [UserSequence] allows now
    void apply(UserOperation operation) {
        String name = operation.set();
        switch (operation) {
            case UserOperation.Create create ->
                create(name, ExpectedSet.primary(Map.of(), new Unspecified(), create.hasVolumes()));
            case UserOperation.Write write -> {
                Map<String, String> keys = new HashMap<>(set(name).keys());
                keys.putAll(keysOf(write));
                change(name, set -> set.withKeys(keys));
            }
            case UserOperation.Flush _ -> {
                addPoint(name, false);
                change(name, set -> set.withKeys(Map.of()));
            }
            case UserOperation.BackUp _ -> addPoint(name, true);
            case UserOperation.NoteTime _ -> addPoint(name, false);
            case UserOperation.RestoreBackup restore -> restore(name, restore.point());
            case UserOperation.RestoreArchive restore -> restore(name, restore.point());
            case UserOperation.CorrectTarget corrected -> restore(name, corrected.point());
            case UserOperation.RestoreKeys restore -> {
                Map<String, String> keys =
                        new HashMap<>(points.get(restore.point()).keys());
                keys.putAll(set(name).keys());
                change(name, set -> set.withKeys(keys));
            }
            case UserOperation.RestoreInPlace restore -> {
                endFailbackTo(name);
                change(
                        name,
                        set -> set.withKeys(points.get(restore.point()).keys()).as(new Primary(), new Unspecified()));
            }
            case UserOperation.CreateStandby create -> {
                apply(new UserOperation.Create(name, create.hasVolumes()));
                change(name, set -> set.following(create.source()));
            }
            case UserOperation.Follow follow -> {
                endFailbackTo(name);
                change(name, set -> set.following(follow.source()));
            }
            case UserOperation.CutOver _ -> cutOver(name);
            case UserOperation.CutOverTooLate _, UserOperation.ChangeSecret _ -> {}
            case UserOperation.ChangeVolumes _ -> change(name, ExpectedSet::withVolumes);
            case UserOperation.FailBack back -> change(name, set -> set.following(back.successor()));
            case UserOperation.Resize resize -> change(name, set -> set.withReplicas(resize.replicas()));
            case UserOperation.Hibernate _ -> change(name, set -> set.withHibernated(true));
            case UserOperation.Wake _ -> change(name, set -> set.withHibernated(false));
            case UserOperation.Delete _ -> {
                endFailbackTo(name);
                sets.remove(name);
            }
            case UserOperation.Recreate _ -> {
                endFailbackTo(name);
                ExpectedSet old = set(name);
                create(
                        name,
                        ExpectedSet.primary(old.keys(), new Unspecified(), true).withReplicas(old.replicas()));
            }
        }
        replicate();
    }

    private void change(String name, UnaryOperator<ExpectedSet> change) {
        sets.put(name, change.apply(set(name)));
    }

    private void create(String name, ExpectedSet set) {
        creations.merge(name, 1, Integer::sum);
        sets.put(name, set);
    }

    private void addPoint(String name, boolean isBackup) {
        ExpectedSet set = set(name);
        points.add(new Point(isBackup, set.keys(), name, creations.getOrDefault(name, 0), set.origin()));
    }

    /// The copy has the record of its original's cut-over. If the spec of the set that yielded names the copy, that set
    /// fails back to it.
    private void restore(String name, int index) {
        Point point = points.get(index);
        boolean mayBeContinued = !point.isBackup() && creations.getOrDefault(point.set(), 0) > point.creation();
        create(name, ExpectedSet.primary(point.keys(), new Restored(index, mayBeContinued), true));
        takeoverIn(point.origin())
                .filter(takeover -> takeover.equals(yields.get(takeover.source())))
                .map(TakenOver::source)
                .filter(source -> sets.containsKey(source)
                        && set(source).role() instanceof Yielded
                        && set(source).specSource().equals(Optional.of(name)))
                .ifPresent(source -> change(source, set -> set.following(name)));
    }

    private Optional<TakenOver> takeoverIn(ExpectedSet.Origin origin) {
        return switch (origin) {
            case TakenOver takeover -> Optional.of(takeover);
            case Restored restored -> takeoverIn(points.get(restored.point()).origin());
            case Unspecified() -> Optional.empty();
        };
    }

    /// A source whose spec names its successor becomes that set's standby by itself.
    private void cutOver(String name) {
        String source = set(name).specSource().orElseThrow();
        endFailbackTo(source);
        TakenOver takeover = new TakenOver(source, ++cutOvers);
        yields.put(source, takeover);
        change(name, set -> set.as(new Primary(), takeover));
        change(
                source,
                set -> set.specSource().equals(Optional.of(name))
                        ? set.following(name)
                        : set.as(new Yielded(name, true), set.origin()));
    }

    private void endFailbackTo(String successor) {
        sets.replaceAll((_, set) -> set.role().equals(new Yielded(successor, true))
                ? set.as(new Yielded(successor, false), set.origin())
                : set);
    }

    private void replicate() {
        sets.replaceAll((_, set) -> set.role() instanceof Standby(String source)
                        && !set.isHibernated()
                        && !set(source).isHibernated()
                ? set.withKeys(set(source).keys())
                : set);
    }
}
