package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Lineage;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archiver.RestoreTarget.Blocked;
import io.redisreplicaset.operator.archiver.RestoreTarget.Point;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The archive that a restore reads. Sets of the same name share a path, and only their [Lineage] orders their
/// archives: the latest of them may be that of an unrelated, empty set.
///
/// @param warnings sentences about other archives that may have later data
record ArchiveSelection(ArchiveContents archive, List<String> warnings) {
    /// @param path that of a set, or of one archive
    /// @param shard the shard to restore; empty for a replica set
    /// @param damaged the full paths of files to leave out
    static ArchiveSelection of(ArchiveDirectory path, Point point, Optional<Integer> shard, Set<String> damaged)
            throws IOException {
        List<ArchiveContents> all = ArchiveContents.listAll(path, shard, damaged);
        if (all.isEmpty()) {
            throw new Blocked("the store has no archive at " + path.path()
                    + ". Its path is <prefix>/<namespace>/<set>, or status.archive.path of the set");
        }
        Map<String, Boolean> isRestorable = restorable(all);
        List<String> heads = point instanceof Point.Latest && all.size() > 1
                ? all.getFirst().family().lineage(isRestorable).heads()
                : List.of();
        List<ArchiveContents> matching = new ArrayList<>();
        for (ArchiveContents archive : all) {
            if (all.size() == 1 || has(archive, point, heads)) {
                matching.add(archive);
            }
        }
        if (matching.size() != 1) {
            throw new Blocked(path.path() + " has the archives of several sets, and "
                    + (matching.isEmpty() ? "none" : "more than one") + " has the target. Name one as the path: "
                    + (matching.isEmpty() ? all : matching)
                            .stream().map(ArchiveSelection::summary).collect(Collectors.joining("; ")));
        }
        ArchiveContents chosen = matching.getFirst();
        Lineage lineage = chosen.directory().path().equals(path.path())
                ? lineageBeside(chosen.family())
                : chosen.family().lineageIfFollowed(isRestorable);
        return new ArchiveSelection(chosen, warnings(chosen, point, lineage));
    }

    private static Map<String, Boolean> restorable(List<ArchiveContents> all) {
        Map<String, Boolean> isRestorable = new TreeMap<>();
        all.forEach(archive -> isRestorable.put(
                archive.family().name(), !archive.windows().list().isEmpty()));
        return isRestorable;
    }

    /// The relatives of an archive that the user has named only give warnings, and the credentials may not reach them.
    private static Lineage lineageBeside(ArchiveFamily family) {
        try {
            return family.lineageIfFollowed(family.hasRelatives() ? family.restorable() : Map.of());
        } catch (IOException _) {
            return new Lineage(List.of());
        }
    }

    /// The later shards of a restore ask for the time of the cut that the first one chose. That time is the
    /// archiver's, so it may lie just after the windows.
    private static boolean has(ArchiveContents archive, Point point, List<String> heads) throws IOException {
        return switch (point) {
            case Point.At(Instant time) ->
                archive.windows().contains(time.toEpochMilli())
                        || archive.latestCut()
                                .filter(cut -> cut.millis() == time.toEpochMilli())
                                .isPresent();
            case Point.BeforeFlush(String id) -> archive.flush(id).isPresent();
            case Point.Latest() -> heads.contains(archive.family().name());
        };
    }

    private static List<String> warnings(ArchiveContents archive, Point point, Lineage lineage) {
        ArchiveFamily family = archive.family();
        List<String> warnings = new ArrayList<>();
        for (String later : lineage.headsAfter(family.name())) {
            warnings.add("A later set has continued this archive in "
                    + family.sibling(later).path() + ". For its data, restore that path.");
        }
        if (point instanceof Point.Latest) {
            for (String later : lineage.unrestorableAfter(family.name())) {
                warnings.add("Any writes in " + family.sibling(later).path()
                        + " are missing, because no time of that archive can be restored.");
            }
        }
        return warnings;
    }

    private static String summary(ArchiveContents archive) {
        List<Window> windows = archive.windows().list();
        return archive.directory().path() + " ("
                + (windows.isEmpty()
                        ? "no window"
                        : new Window(
                                windows.getFirst().fromMillis(),
                                windows.getLast().toMillis()))
                + ")";
    }
}
