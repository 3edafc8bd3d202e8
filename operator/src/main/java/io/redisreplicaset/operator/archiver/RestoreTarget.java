package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.IdlePace;
import io.redisreplicaset.operator.archive.Loss;
import io.redisreplicaset.operator.archive.LossAdvice;
import io.redisreplicaset.operator.archive.LossFinder;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the archive and the files that restore one point. It never settles for another point: a target that cannot be
/// restored is an error, which names the nearest times that can.
///
/// @param shard the shard to restore; empty for a replica set
record RestoreTarget(Point point, Optional<Integer> shard) {
    /// Bounds the search for the cut before a flush, if the clocks differ by several intervals.
    private static final int MAX_CUTS_AROUND_FLUSH = 64;

    /// The point to restore.
    sealed interface Point {
        record At(Instant time) implements Point {}

        record BeforeFlush(String id) implements Point {}

        record Latest() implements Point {}
    }

    /// @param millis the time of the restored data
    /// @param replay empty for a shard that had no slots then
    /// @param segments those that the replay reads, in the order of their offsets
    /// @param warnings sentences for the user, if another point has more or newer data
    record Plan(
            StreamDirectory stream,
            long millis,
            Optional<Replay> replay,
            List<StoredSegment> segments,
            List<String> warnings) {}

    /// The target cannot be restored from the files that are there.
    static final class Blocked extends IOException {
        private static final long serialVersionUID = 1;

        Blocked(String why) {
            super(why);
        }
    }

    /// @param damaged the full paths of files that have proved unusable
    Plan plan(ArchiveDirectory path, Set<String> damaged) throws IOException {
        ArchiveSelection selection = ArchiveSelection.of(path, point, shard, damaged);
        ArchiveContents archive = selection.archive();
        String name = archive.directory().path();
        if (archive.cuts().isPresent() && shard.isEmpty()) {
            throw new Blocked(name + " is the archive of a sharded set. Restore it into a RedisShardedSet");
        }
        if (archive.cuts().isEmpty() && shard.isPresent()) {
            throw new Blocked(name + " is not the archive of a sharded set. Restore it into a RedisReplicaSet, and"
                    + " name that in spec.adopt");
        }
        Plan plan = shard.isPresent() ? ofShard(archive, shard.get()) : ofSet(archive);
        List<String> warnings = Stream.concat(plan.warnings.stream(), selection.warnings().stream())
                .toList();
        return new Plan(plan.stream, plan.millis, plan.replay, plan.segments, warnings);
    }

    private Plan ofSet(ArchiveContents archive) throws IOException {
        Timeline timeline = archive.timeline(0);
        long millis;
        Function<Timeline, Optional<Replay>> planner;
        switch (point) {
            case Point.At(Instant time) -> {
                millis = time.toEpochMilli();
                planner = known -> known.at(time.toEpochMilli());
            }
            case Point.BeforeFlush(String id) -> {
                Flush flush = flush(archive, id).first();
                millis = flush.millis();
                planner = known -> known.to(flush.before());
            }
            case Point.Latest() -> {
                millis = timeline.latestMillis().orElseThrow(() -> empty(archive));
                planner = Timeline::latest;
            }
        }
        Optional<ReplayListing> files = archive.find(0, millis, planner);
        if (isInDoubt(files, timeline, millis) && archive.listInFull(0)) {
            return ofSet(archive);
        }
        ReplayListing found = files.orElseThrow(() -> outside(archive, millis, timeline.hasSegmentAt(millis)));
        return new Plan(
                archive.stream(0),
                millis,
                Optional.of(found.replay()),
                found.segments(),
                lossWarnings(archive, Map.of(0, found.replay())));
    }

    /// Whether files may have been lost or put back since the index. Only the two ends of a stream are listed anyway.
    private static boolean isInDoubt(Optional<ReplayListing> files, Timeline timeline, long millis) {
        return files.map(found -> !found.isComplete()).orElseGet(() -> timeline.spans(millis));
    }

    /// Every shard comes to the same cut, and refuses it if any is known to lack its files.
    private Plan ofShard(ArchiveContents archive, int index) throws IOException {
        Cut cut = switch (point) {
            case Point.At(Instant time) -> cutAt(archive, time.toEpochMilli());
            case Point.BeforeFlush(String id) -> cutBefore(archive, flush(archive, id));
            case Point.Latest() -> archive.latestCut().orElseThrow(() -> empty(archive));
        };
        Map<Integer, StreamPosition> positions = positions(archive, cut);
        Map<Integer, Replay> replays = new HashMap<>();
        for (var each : positions.entrySet()) {
            if (archive.knows(each.getKey(), cut)) {
                replays.put(each.getKey(), replay(archive, each.getKey(), each.getValue(), cut));
            }
        }
        Optional<ReplayListing> files = Optional.empty();
        StreamPosition own = positions.get(index);
        if (own != null) {
            files = archive.find(index, cut.millis(), known -> known.to(own));
            if (files.filter(ReplayListing::isComplete).isEmpty() && archive.listInFull(index)) {
                return ofShard(archive, index);
            }
        }
        List<String> warnings = new ArrayList<>(lossWarnings(archive, replays));
        if (point instanceof Point.Latest) {
            archive.archivedAfter(cut)
                    .ifPresent(millis -> warnings.add("The last cut of all shards is of "
                            + Instant.ofEpochMilli(cut.millis()) + ", but some shards were archived until "
                            + Instant.ofEpochMilli(millis) + ". The writes in between are not restored."));
        }
        return new Plan(
                archive.stream(index),
                restoredMillis(archive, cut),
                files.map(ReplayListing::replay),
                files.map(ReplayListing::segments).orElse(List.of()),
                warnings);
    }

    /// Only a listing of all of a shard's files can refuse a cut.
    private static Replay replay(ArchiveContents archive, int shard, StreamPosition position, Cut cut)
            throws IOException {
        if (archive.timeline(shard).to(position).isEmpty()) {
            boolean _ = archive.listInFull(shard);
        }
        return archive.timeline(shard)
                .to(position)
                .orElseThrow(() -> new Blocked("shard " + shard + ": "
                        + outside(archive, cut.millis(), true).getMessage()));
    }

    /// A cut has the data of the requested time if the next one has found no write since.
    private long restoredMillis(ArchiveContents archive, Cut cut) throws IOException {
        boolean isIdle = point instanceof Point.At
                && archive.cutDirectory()
                        .firstAfter(cut.millis())
                        .filter(next -> next.isIdle() && next.sinceMillis() == cut.millis())
                        .isPresent();
        return isIdle && point instanceof Point.At(Instant time) ? time.toEpochMilli() : cut.millis();
    }

    /// The streams that are replayed decide whether a point is after a loss, whatever the clocks said.
    private static List<String> lossWarnings(ArchiveContents archive, Map<Integer, Replay> replays) {
        Map<Integer, List<Loss>> suffered = new TreeMap<>();
        List<Instant> imports = new ArrayList<>();
        replays.forEach((index, replay) -> {
            LossFinder losses = archive.timeline(index).losses();
            String id = replay.parts().getLast().id();
            suffered.put(index, losses.before(id));
            losses.possibleImportBefore(id).ifPresent(imports::add);
        });
        return LossAdvice.warnings(
                archive.restorable(suffered), imports.stream().max(Instant::compareTo));
    }

    private static Map<Integer, StreamPosition> positions(ArchiveContents archive, Cut cut) throws IOException {
        try {
            return archive.directory().positions(cut);
        } catch (DamagedFileException damaged) {
            List<Window> others = new ArrayList<>();
            Stream.concat(
                            archive.cutDirectory().lastUntil(cut.millis() - 1, 1).stream(),
                            archive.cutDirectory().firstAfter(cut.millis()).stream())
                    .forEach(other -> others.add(new Window(other.millis(), other.millis())));
            throw new Blocked(damaged.getMessage() + ". " + new Windows(others).advice(cut.millis()));
        }
    }

    /// A cut stands for later times only if the next one came in time, as in the windows. That also refuses a time
    /// after the last cut, for which a later shard might find a newer one.
    private static Cut cutAt(ArchiveContents archive, long millis) throws IOException {
        Optional<Cut> next = archive.cutDirectory().firstAfter(millis);
        Optional<Cut> found = archive.cutDirectory().lastUntil(millis, 1).stream()
                .filter(cut -> cut.millis() == millis
                        || next.filter(later -> CutTimeline.isContinued(cut, later))
                                .isPresent())
                .findFirst();
        if (found.isEmpty()) {
            archive.doubtCutsAt(millis);
            throw outside(archive, millis, false);
        }
        return found.get();
    }

    /// The offsets decide, because the clocks of the shards and the archiver may differ.
    private static Cut cutBefore(ArchiveContents archive, FlushGroup flush) throws IOException {
        long millis = flush.first().millis();
        for (Cut cut : archive.cutDirectory().lastUntil(millis + Windows.PRECISION_MILLIS, MAX_CUTS_AROUND_FLUSH)) {
            Map<Integer, StreamPosition> positions = positions(archive, cut);
            boolean isBefore = flush.byShard().entrySet().stream()
                    .allMatch(each -> Optional.ofNullable(positions.get(each.getKey()))
                            .map(position -> position.offset()
                                    <= each.getValue().before().offset())
                            .orElse(true));
            if (isBefore && CutTimeline.standsFor(cut, Math.max(millis, cut.millis()))) {
                return cut;
            }
        }
        throw new Blocked("no cut of all shards was taken just before the flush at " + Instant.ofEpochMilli(millis)
                + ". " + archive.windows().advice(millis));
    }

    private static FlushGroup flush(ArchiveContents archive, String id) throws IOException {
        Optional<FlushGroup> found = archive.flush(id);
        if (found.isPresent()) {
            return found.get();
        }
        List<FlushGroup> flushes = archive.flushes();
        throw new Blocked(archive.directory().path() + " has no flush " + id
                + (flushes.isEmpty()
                        ? ", nor any other"
                        : ". Its latest is " + flushes.getLast().first().id()));
    }

    private static Blocked empty(ArchiveContents archive) {
        return new Blocked(archive.directory().path() + " has nothing to restore yet");
    }

    /// @param isArchived whether the log has that time, so that something before it must be missing
    private static Blocked outside(ArchiveContents archive, long millis, boolean isArchived) {
        Windows windows = archive.windows();
        String advice = windows.advice(millis);
        String cause;
        if (isArchived) {
            cause = "has no base before it from which the log is complete";
        } else if (windows.endMillis().filter(end -> millis > end).isPresent()) {
            cause = "is after the end of the archive";
            Instant idleEnd =
                    Instant.ofEpochMilli(windows.endMillis().orElseThrow()).plus(IdlePace.MAX_PERIOD);
            if (millis < idleEnd.toEpochMilli()) {
                advice +=
                        ". If the set has been idle since, the requested time can be restored from " + idleEnd + " on";
            }
        } else if (windows.list().stream().anyMatch(window -> window.toMillis() < millis)) {
            cause = "is in a gap of the archive";
        } else {
            cause = "is before the beginning of the archive";
        }
        return new Blocked(Instant.ofEpochMilli(millis) + " " + cause + ". " + advice);
    }
}
