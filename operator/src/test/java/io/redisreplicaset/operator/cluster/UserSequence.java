package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.cluster.ExpectedSet.Primary;
import io.redisreplicaset.operator.cluster.ExpectedSet.Standby;
import io.redisreplicaset.operator.cluster.ExpectedSet.Yielded;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Draws the operations of one user from a seed, among those that the manual allows in the [UserModel]'s state.
final class UserSequence {
    /// A seed whose first operations include the main ones.
    static final long CI_SEED = 304_945;

    static final int CI_LENGTH = 12;
    static final int FULL_LENGTH = 30;

    private static final List<String> NAMES = List.of("east", "west", "north");
    private static final int MAX_REPLICAS = 3;

    private final UserModel model = new UserModel();
    private final List<UserOperation> drawn = new ArrayList<>();
    private final SplittableRandom random;

    private UserSequence(long seed) {
        random = new SplittableRandom(seed);
    }

    /// A shorter sequence of the same seed is a prefix of a longer one.
    static List<UserOperation> of(long seed, int length) {
        UserSequence sequence = new UserSequence(seed);
        while (sequence.drawn.size() < length) {
            UserOperation next = sequence.draw();
            sequence.model.apply(next);
            sequence.drawn.add(next);
        }
        return List.copyOf(sequence.drawn);
    }

    /// Whether one of the operations takes a point from the set's archive before the set is deleted. Other sets get no
    /// archive, because an archiver takes as much CPU time as a data node.
    static boolean needsArchive(String set, List<UserOperation> later) {
        return later.stream()
                .filter(each -> each.set().equals(set))
                .takeWhile(each -> !(each instanceof UserOperation.Delete || each instanceof UserOperation.Recreate))
                .anyMatch(each -> each instanceof UserOperation.Flush || each instanceof UserOperation.NoteTime);
    }

    /// Draws the kind first, so that one with many variants is no more likely than the others.
    private UserOperation draw() {
        Map<Class<?>, List<UserOperation>> kinds = allowed().stream()
                .collect(Collectors.groupingBy(UserOperation::getClass, LinkedHashMap::new, Collectors.toList()));
        List<List<UserOperation>> tickets = new ArrayList<>();
        for (List<UserOperation> variants : kinds.values()) {
            for (int i = 0; i < weight(variants.getFirst()); i++) {
                tickets.add(variants);
            }
        }
        List<UserOperation> variants = tickets.get(random.nextInt(tickets.size()));
        return variants.get(random.nextInt(variants.size()));
    }

    /// Favours writes, which tell the points and sets apart, and the operations that are seldom allowed.
    private static int weight(UserOperation operation) {
        return switch (operation) {
            case UserOperation.Write _, UserOperation.CutOver _, UserOperation.FailBack _ -> 4;
            case UserOperation.CutOverTooLate _, UserOperation.CorrectTarget _, UserOperation.Wake _ -> 4;
            case UserOperation.RestoreBackup _, UserOperation.RestoreArchive _, UserOperation.Follow _ -> 2;
            case UserOperation.BackUp _, UserOperation.CreateStandby _, UserOperation.Delete _ -> 2;
            case UserOperation.Create _, UserOperation.Flush _, UserOperation.NoteTime _ -> 1;
            case UserOperation.Resize _, UserOperation.Hibernate _, UserOperation.Recreate _ -> 1;
            case UserOperation.RestoreKeys _, UserOperation.RestoreInPlace _ -> 1;
            case UserOperation.ChangeVolumes _, UserOperation.ChangeSecret _ -> 1;
        };
    }

    private List<UserOperation> allowed() {
        List<UserOperation> all = new ArrayList<>();
        for (String name : NAMES) {
            all.addAll(model.names().contains(name) ? changesOf(name) : creationsOf(name));
        }
        return all;
    }

    private List<String> primaries() {
        return model.names().stream()
                .filter(name -> model.set(name).takesWrites())
                .toList();
    }

    private List<UserOperation> creationsOf(String name) {
        List<UserOperation> all = new ArrayList<>();
        for (boolean hasVolumes : List.of(true, false)) {
            all.add(new UserOperation.Create(name, hasVolumes));
            primaries().forEach(source -> all.add(new UserOperation.CreateStandby(name, source, hasVolumes)));
        }
        List<UserModel.Point> points = model.points();
        for (int point = 0; point < points.size(); point++) {
            all.add(
                    points.get(point).isBackup()
                            ? new UserOperation.RestoreBackup(name, point)
                            : new UserOperation.RestoreArchive(name, point));
            for (int wrong = 0; wrong < points.size(); wrong++) {
                UserModel.Point first = points.get(wrong);
                if (first.isBackup()
                        && !first.keys().isEmpty()
                        && !first.keys().equals(points.get(point).keys())) {
                    all.add(new UserOperation.CorrectTarget(name, wrong, point));
                }
            }
        }
        return all;
    }

    private List<UserOperation> changesOf(String name) {
        ExpectedSet set = model.set(name);
        if (set.isHibernated()) {
            return List.of(new UserOperation.Wake(name));
        }
        List<UserOperation> all = new ArrayList<>(
                switch (set.role()) {
                    case Primary() -> ofPrimary(name, set);
                    case Standby(String source) -> ofStandby(name, source);
                    case Yielded yielded -> ofYielded(name, yielded);
                });
        for (int replicas = 1; replicas <= MAX_REPLICAS; replicas++) {
            if (replicas != set.replicas()) {
                all.add(new UserOperation.Resize(name, replicas));
            }
        }
        all.addAll(List.of(new UserOperation.ChangeVolumes(name), new UserOperation.ChangeSecret(name)));
        if (set.hasVolumes()) {
            all.add(new UserOperation.Hibernate(name));
        }
        if (model.standbysOf(name).isEmpty()) {
            all.add(new UserOperation.Delete(name));
        }
        return List.copyOf(all);
    }

    private List<UserOperation> ofPrimary(String name, ExpectedSet set) {
        List<UserOperation> all = new ArrayList<>(List.of(new UserOperation.Write(name, "write-" + drawn.size())));
        if (!set.keys().isEmpty()) {
            all.addAll(List.of(
                    new UserOperation.Flush(name), new UserOperation.BackUp(name), new UserOperation.NoteTime(name)));
        }
        List<UserModel.Point> points = model.points();
        for (int point = 0; point < points.size(); point++) {
            if (points.get(point).isBackup()) {
                all.add(new UserOperation.RestoreKeys(name, point));
                if (set.specSource().isEmpty() && model.standbysOf(name).isEmpty()) {
                    all.add(new UserOperation.RestoreInPlace(name, point));
                }
            }
        }
        if (model.standbysOf(name).isEmpty()) {
            // A source that the spec still names from the last cut-over would be no change.
            primaries().stream()
                    .filter(other -> !other.equals(name) && !set.specSource().equals(Optional.of(other)))
                    .forEach(other -> all.add(new UserOperation.Follow(name, other)));
            if (set.hasVolumes()) {
                all.add(new UserOperation.Recreate(name));
            }
        }
        return all;
    }

    /// The model has no chains of standbys, so a source with several does not become a standby itself.
    private List<UserOperation> ofStandby(String name, String sourceName) {
        ExpectedSet source = model.set(sourceName);
        List<String> standbys = model.standbysOf(sourceName);
        if (source.isHibernated()
                || standbys.stream().anyMatch(each -> model.set(each).isHibernated())) {
            return List.of();
        }
        if (source.role() instanceof Yielded(String successor, boolean _)) {
            return List.of(new UserOperation.CutOverTooLate(name, successor));
        }
        return standbys.size() > 1 && source.specSource().equals(Optional.of(name))
                ? List.of()
                : List.of(new UserOperation.CutOver(name));
    }

    private List<UserOperation> ofYielded(String name, Yielded yielded) {
        return yielded.mayFailBack()
                        && model.set(yielded.successor()).takesWrites()
                        && model.standbysOf(name).isEmpty()
                ? List.of(new UserOperation.FailBack(name, yielded.successor()))
                : List.of();
    }
}
