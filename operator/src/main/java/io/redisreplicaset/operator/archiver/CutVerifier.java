package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks the cuts of a sharded set against their checksums, and against the shards' files.
final class CutVerifier {
    /// A shard's position in a cut.
    private record Reached(long millis, StreamPosition position) {}

    /// @param nextMillis the time of the following cut, if there is one
    private record Suspect(Cut cut, String problem, Optional<Long> nextMillis) {}

    private final ArchiveDirectory archive;
    private final VerifyReport report;
    private final List<Suspect> suspects = new ArrayList<>();

    /// By shard and replication id, the last position that a cut names. The earlier ones lie on the way to it.
    private final Map<Integer, Map<String, Reached>> reached = new HashMap<>();

    CutVerifier(ArchiveDirectory archive, VerifyReport report) {
        this.archive = archive;
        this.report = report;
    }

    /// Reads the cuts in a range and the one that stands for its beginning, and reports the damaged ones.
    void check(Window range) throws IOException {
        long fromMillis = CutDirectory.open(archive).lastUntil(range.fromMillis(), 1).stream()
                .mapToLong(Cut::millis)
                .findFirst()
                .orElse(range.fromMillis());
        try (RequestPipeline requests = new RequestPipeline()) {
            archive.store().list(archive.path() + "/" + Cut.DIRECTORY, (name, bytes) -> {
                Optional<Cut> listed = Cut.parse(Cut.DIRECTORY + name).filter(cut -> cut.millis() >= fromMillis);
                if (listed.isEmpty()) {
                    return true;
                }
                Cut cut = listed.get();
                if (cut.millis() > range.toMillis()) {
                    return false;
                }
                requests.add(Cut.MAX_BYTES, () -> archive.positions(cut), sent -> read(cut, bytes, sent));
                return true;
            });
            requests.finish();
        }
        confirm();
    }

    private void read(Cut cut, long bytes, RequestPipeline.Request<Map<Integer, StreamPosition>> positions)
            throws IOException {
        report.checked(VerifyReport.Kind.CUT, cut.millis(), bytes);
        if (!suspects.isEmpty() && suspects.getLast().nextMillis.isEmpty()) {
            Suspect previous = suspects.removeLast();
            suspects.add(new Suspect(previous.cut, previous.problem, Optional.of(cut.millis())));
        }
        try {
            positions
                    .reply()
                    .forEach((shard, position) -> reached.computeIfAbsent(shard, _ -> new HashMap<>())
                            .put(position.id(), new Reached(cut.millis(), position)));
        } catch (DamagedFileException damage) {
            Suspect suspect = new Suspect(cut, String.valueOf(damage.getMessage()), Optional.empty());
            suspects.add(suspect);
            report.requireFewerThanMax(suspects.size(), suspect.problem);
        }
    }

    /// Retention deletes cuts from the oldest on, so it explains all before the first that is left.
    private void confirm() throws IOException {
        long firstMillis = suspects.isEmpty() ? 0 : firstMillis();
        for (Suspect suspect : suspects) {
            long millis = suspect.cut.millis();
            if (millis < firstMillis) {
                report.expired(1);
            } else {
                String until = suspect.nextMillis
                        .map(next -> " until the cut of " + Instant.ofEpochMilli(next))
                        .orElse(" until the next cut");
                report.damaged(
                        millis,
                        suspect.problem + ". No time from " + Instant.ofEpochMilli(millis) + until
                                + " can be restored.");
            }
        }
    }

    /// Reports the times that had cuts when the index was written and have none now, unless they have expired.
    void reportMissing(Windows indexed, Windows listed) throws IOException {
        if (indexed.firstMissingIn(listed).isEmpty()) {
            return;
        }
        Optional<Long> lost = indexed.since(firstMillis()).firstMissingIn(listed);
        while (lost.isPresent()) {
            long millis = lost.get();
            String problem = archive.path() + "/" + Cut.DIRECTORY + " lacks cuts that the index names";
            report.damaged(millis, new Damage(problem, new Window(millis, millis), Optional.empty()).describe(listed));
            lost = listed.since(millis).list().stream()
                    .findFirst()
                    .flatMap(next -> indexed.since(next.fromMillis()).firstMissingIn(listed));
        }
    }

    private long firstMillis() throws IOException {
        List<Cut> found = new ArrayList<>();
        archive.store().list(archive.path() + "/" + Cut.DIRECTORY, (name, _) -> {
            Cut.parse(Cut.DIRECTORY + name).ifPresent(found::add);
            return found.isEmpty();
        });
        return found.isEmpty() ? Long.MAX_VALUE : found.getFirst().millis();
    }

    /// Finds a cut that a shard's files do not reach. A cut is written only once they do, so it reveals a loss that no
    /// listing of the shard shows, such as that of its last segments.
    ///
    /// @param timeline from a listing after [#check]
    /// @param windows those of the whole archive
    Optional<Damage> unreached(int shard, Timeline timeline, Windows windows) {
        // Retention may have deleted a shard's files before the cuts that name them.
        long keptMillis = Math.max(startMillis(windows), startMillis(timeline.windows()));
        return reached.getOrDefault(shard, Map.of()).values().stream()
                .filter(last ->
                        last.millis >= keptMillis && timeline.to(last.position).isEmpty())
                .min(Comparator.comparingLong(Reached::millis))
                .map(last -> new Damage(
                        archive.shard(shard).path() + " lacks a base or segments that the cut of "
                                + Instant.ofEpochMilli(last.millis) + " needs",
                        new Window(last.millis, Long.MAX_VALUE),
                        Optional.empty()));
    }

    private static long startMillis(Windows windows) {
        return windows.list().stream().findFirst().map(Window::fromMillis).orElse(0L);
    }
}
