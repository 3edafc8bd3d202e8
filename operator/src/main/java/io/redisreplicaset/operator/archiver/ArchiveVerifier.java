package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reads every file that a range of times needs, one stream after another.
///
/// @param onlyShard empty for all shards, or for a replica set
/// @param marksDamage whether to write a `damaged/` mark for each base or segment that has changed
record ArchiveVerifier(Window range, Optional<Integer> onlyShard, boolean marksDamage) {
    /// The range of a whole archive. It leaves room to add to its end.
    static final Window ALL_TIMES = new Window(0, Long.MAX_VALUE / 2);

    VerifyReport verify(ArchiveDirectory archive) throws IOException {
        // The index comes first and the cuts next, so that the later listings have what each of them names.
        ArchiveIndex index = new IndexDirectory(archive).read();
        CutTimeline cuts = new CutTimeline();
        archive.forEachCut(cuts::add);
        Set<Integer> shards = new TreeSet<>(archive.shards());
        shards.addAll(cuts.shards());
        if (onlyShard.isPresent() && !shards.contains(onlyShard.get())) {
            throw new IOException("--shard: expected "
                    + (shards.isEmpty() ? "none, because it is not that of a sharded set" : "one of " + shards)
                    + " for the archive " + archive.path() + ", got " + onlyShard.get());
        }
        return shards.isEmpty()
                ? verifySet(archive, index)
                : verifyShards(archive, index, cuts, onlyShard.map(Set::of).orElse(shards));
    }

    private VerifyReport verifySet(ArchiveDirectory archive, ArchiveIndex index) throws IOException {
        VerifyScope scope = VerifyScope.list(archive.root(), range, Timeline::windows);
        VerifyReport report = newReport(archive, scope.windows());
        record(archive.root(), new StreamVerifier(archive.root(), scope, report).run(index.stream(0)), report);
        return report;
    }

    private VerifyReport verifyShards(
            ArchiveDirectory archive, ArchiveIndex index, CutTimeline cuts, Set<Integer> shards) throws IOException {
        // A cut has the archiver's time and a segment its master's, so this allows the difference that retention does.
        long slackMillis = Expiry.GRACE.toMillis();
        Window ofShards = new Window(range.fromMillis() - slackMillis, range.toMillis() + slackMillis);
        LastCut last = lastCut(archive, cuts);
        Map<Integer, VerifyScope> scopes = new TreeMap<>();
        for (int shard : shards) {
            scopes.put(
                    shard, VerifyScope.list(archive.shard(shard), ofShards, timeline -> last.windows(shard, timeline)));
        }
        Windows windows = cuts.windows(shard -> Optional.ofNullable(scopes.get(shard))
                .map(VerifyScope::windows)
                .orElse(new Windows(List.of(ALL_TIMES))));
        VerifyReport report = newReport(archive, windows);
        CutVerifier ofCuts = new CutVerifier(archive, report);
        ofCuts.check(range);
        ofCuts.reportMissing(
                CutTimeline.of(index.cuts()).times().since(range.fromMillis()).until(range.toMillis()), cuts.times());
        for (var scope : scopes.entrySet()) {
            StreamDirectory stream = archive.shard(scope.getKey());
            StreamVerifier.Result result =
                    new StreamVerifier(stream, scope.getValue(), report).run(index.stream(scope.getKey()));
            if (result.damage().isEmpty()) {
                Optional<Damage> unreached = ofCuts.unreached(scope.getKey(), result.timeline(), windows);
                result = new StreamVerifier.Result(
                        result.timeline(), unreached.stream().toList());
            }
            record(stream, result, report);
        }
        return report;
    }

    private static LastCut lastCut(ArchiveDirectory archive, CutTimeline cuts) throws IOException {
        if (cuts.stretches().isEmpty()) {
            return LastCut.NONE;
        }
        Cut last = cuts.stretches().getLast().last();
        try {
            return new LastCut(last.millis(), archive.positions(last));
        } catch (DamagedFileException _) {
            // It proves nothing about idle shards, and the check of the cuts names it.
            return LastCut.NONE;
        }
    }

    private VerifyReport newReport(ArchiveDirectory archive, Windows listed) {
        return new VerifyReport(
                archive.path(),
                listed.since(range.fromMillis()).until(range.toMillis()),
                !archive.keys().identities().isEmpty());
    }

    private void record(StreamDirectory stream, StreamVerifier.Result result, VerifyReport report) throws IOException {
        Windows remaining = result.timeline().windows();
        for (Damage damage : result.damage()) {
            report.damaged(damage.times().fromMillis(), damage.describe(remaining));
            if (marksDamage && damage.markable().isPresent()) {
                mark(stream, damage.markable().get(), report);
            }
        }
    }

    /// A store that is read-only must not cost the user the report.
    private static void mark(StreamDirectory stream, String name, VerifyReport report) {
        try {
            if (report.canMark()) {
                stream.markDamaged(name);
                report.marked();
            }
        } catch (IOException refused) {
            report.markRefused(refused);
        }
    }
}
