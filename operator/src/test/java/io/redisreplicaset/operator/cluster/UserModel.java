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

    /// A backup, or a point in an archive. It outlives its set.
    record Point(boolean isBackup, Map<String, String> keys) {}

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
                sets.put(name, ExpectedSet.primary(Map.of(), new Unspecified(), create.hasVolumes()));
            case UserOperation.Write write -> {
                Map<String, String> keys = new HashMap<>(set(name).keys());
                keys.putAll(keysOf(write));
                change(name, set -> set.withKeys(keys));
            }
            case UserOperation.Flush _ -> {
                points.add(new Point(false, set(name).keys()));
                change(name, set -> set.withKeys(Map.of()));
            }
            case UserOperation.BackUp _ -> points.add(new Point(true, set(name).keys()));
            case UserOperation.NoteTime _ ->
                points.add(new Point(false, set(name).keys()));
            case UserOperation.RestoreBackup restore -> restore(name, restore.point());
            case UserOperation.RestoreArchive restore -> restore(name, restore.point());
            case UserOperation.CorrectTarget corrected -> restore(name, corrected.point());
            case UserOperation.CreateStandby create -> {
                apply(new UserOperation.Create(name, create.hasVolumes()));
                change(name, set -> set.following(create.source()));
            }
            case UserOperation.Follow follow -> {
                endFailbackTo(name);
                change(name, set -> set.following(follow.source()));
            }
            case UserOperation.CutOver _ -> cutOver(name);
            case UserOperation.CutOverTooLate _ -> {}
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
                change(
                        name,
                        set -> ExpectedSet.primary(set.keys(), new Unspecified(), true)
                                .withReplicas(set.replicas()));
            }
        }
        replicate();
    }

    private void change(String name, UnaryOperator<ExpectedSet> change) {
        sets.put(name, change.apply(set(name)));
    }

    private void restore(String name, int point) {
        sets.put(name, ExpectedSet.primary(points.get(point).keys(), new Restored(point), true));
    }

    /// A source whose spec names its successor becomes that set's standby by itself.
    private void cutOver(String name) {
        String source = set(name).specSource().orElseThrow();
        endFailbackTo(source);
        change(name, set -> set.as(new Primary(), new TakenOver(source)));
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
