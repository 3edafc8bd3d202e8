package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.StreamOutline;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Deletes the expired files of one stream, and what interrupted writes have left. Each round lists from where the
/// last one ended, so that its cost follows the writes, also in a store that keeps listing deleted files. Not
/// thread-safe.
final class StreamRetention {
    /// These bound a round's memory, and the time for which it holds up bases.
    private static final int MAX_SEGMENTS = 2_000;

    private static final int MAX_BASES = 500;

    /// How far back a round looks for abandoned uploads of bases; more than the time between two rounds.
    private static final Duration RECENT = Duration.ofHours(2);

    private final StreamDirectory stream;
    private final BaseDirectory bases;
    private long sweptNumber;
    private long sweptMillis;

    StreamRetention(StreamDirectory stream) {
        this.stream = stream;
        this.bases = new BaseDirectory(stream);
    }

    /// The files that one round deletes.
    ///
    /// @param keptBases the usable ones that it has listed and keeps
    /// @param segmentFiles the paths of the expired segments, including those of interrupted writes
    /// @param oldest the first segment that stays
    /// @param isPartial whether it has reached a bound, so that more may have expired
    record Round(
            long floorMillis,
            List<BaseDirectory.Files> expiredBases,
            List<Base> keptBases,
            List<String> segmentFiles,
            List<StoredSegment> segments,
            Optional<Segment> oldest,
            boolean isPartial) {
        /// The lowest number that stays; empty if the round has seen no segment.
        Optional<Long> keptNumber() {
            return oldest.map(Segment::number)
                    .or(() -> segments.reversed().stream()
                            .findFirst()
                            .map(last -> last.segment().number() + 1));
        }

        /// The stream's outline after the round.
        StreamOutline apply(StreamOutline before) {
            Set<Base> bases = new HashSet<>(before.bases());
            expiredBases.forEach(files -> bases.remove(files.base()));
            bases.addAll(keptBases);
            return before.withLog(oldest.map(before.log()::since)
                            .orElseGet(() -> before.log().from(keptNumber().orElse(0L))))
                    .withBases(List.copyOf(bases));
        }
    }

    /// Lists what no time since the floor needs.
    Round plan(StreamListing known, long wantedFloorMillis) throws IOException {
        StreamOutline outline = known.timeline().outline();
        Map<String, BaseDirectory.Files> listed = listBases(known.timeline(), wantedFloorMillis);
        // No segment may expire whose bases the listing has not reached.
        long floorMillis = listed.values().stream()
                .skip(MAX_BASES - 1)
                .limit(1)
                .mapToLong(files -> files.base().millis())
                .reduce(wantedFloorMillis, Math::min);
        List<Base> usable = listed.values().stream()
                .filter(BaseDirectory.Files::isComplete)
                .map(BaseDirectory.Files::base)
                .filter(base -> !known.marked().contains(base.path()))
                .toList();
        boolean isAllListed = outline.hasAllBases() && listed.size() < MAX_BASES;
        // A base that has been lost must not stand in for one that is about to be deleted.
        List<Base> present = new ArrayList<>(usable);
        outline.bases().stream()
                .filter(base -> !isAllListed && base.millis() > floorMillis)
                .filter(base -> !listed.containsKey(base.path()))
                .forEach(present::add);
        Expiry expiry = Timeline.of(outline.withBases(present)).expiry(floorMillis);
        long newestMillis = present.stream().mapToLong(Base::millis).max().orElse(0);
        List<BaseDirectory.Files> expiredBases = listed.values().stream()
                .filter(files -> files.isComplete()
                        ? expiry.includes(files.base())
                        : files.base().millis() < newestMillis)
                .toList();

        List<String> files = new ArrayList<>();
        List<StoredSegment> segments = new ArrayList<>();
        List<Segment> oldest = new ArrayList<>();
        new LogDirectory(stream).forEachFileFrom(sweptNumber, (name, bytes) -> {
            String intended = StreamDirectory.intended(name);
            Segment segment = Segment.parse(intended).orElse(null);
            if (segment == null || segment.number() < sweptNumber) {
                return true;
            }
            if (!expiry.includes(segment) || files.size() >= MAX_SEGMENTS) {
                oldest.add(segment);
                return false;
            }
            files.add(intended);
            if (name.equals(intended)) {
                segments.add(new StoredSegment(segment, bytes));
            }
            return true;
        });
        List<Base> kept = usable.stream().filter(base -> !expiry.includes(base)).toList();
        return new Round(
                floorMillis,
                expiredBases,
                kept,
                files,
                segments,
                oldest.stream().findFirst(),
                files.size() >= MAX_SEGMENTS || (floorMillis < wantedFloorMillis && !expiredBases.isEmpty()));
    }

    /// Lists all bases if they are few. Otherwise it lists those up to the floor, the newest, and those near a known
    /// one that has expired although a wrong clock has given it a later time.
    private Map<String, BaseDirectory.Files> listBases(Timeline known, long floorMillis) throws IOException {
        Map<String, BaseDirectory.Files> listed = new LinkedHashMap<>();
        Predicate<BaseDirectory.Files> collecting = files -> {
            listed.put(files.base().path(), files);
            return true;
        };
        if (known.outline().hasAllBases()) {
            bases.forEach(collecting.and(_ -> listed.size() < MAX_BASES));
            return listed;
        }
        // After a clock was set back, a known base may precede the last round's.
        long fromMillis =
                known.bases().stream().mapToLong(Base::millis).reduce(Math.min(sweptMillis, floorMillis), Math::min);
        bases.forEachAround(
                fromMillis,
                floorMillis,
                files -> files.base().millis() < fromMillis
                        || (listed.size() < MAX_BASES
                                && collecting.test(files)
                                && files.base().millis() <= floorMillis));
        long latestMillis = known.latestMillis().orElse(floorMillis);
        bases.forEachAround(
                latestMillis - RECENT.toMillis(), latestMillis, files -> files.isComplete() || collecting.test(files));
        Optional<Base> mislabelled = known.bases().stream()
                .filter(base -> base.millis() > floorMillis)
                .filter(known.expiry(floorMillis)::includes)
                .min(Comparator.comparingLong(Base::millis));
        if (mislabelled.isPresent()) {
            bases.forEachAround(mislabelled.get().millis(), mislabelled.get().millis(), collecting);
        }
        return listed;
    }

    /// Bases go before their segments, and segments from the oldest on, so an interruption leaves no gap.
    void delete(Round round) throws IOException {
        stream.deleteWhile(Flush.DIRECTORY, Flush::parse, flush -> flush.millis() < round.floorMillis);
        for (BaseDirectory.Files files : round.expiredBases) {
            try {
                bases.remove(files);
            } catch (IOException refused) {
                // An abandoned upload may still be locked. It is listed again once it has expired.
                if (files.isComplete() || files.base().millis() < round.floorMillis) {
                    throw refused;
                }
            }
        }
        sweptMillis = round.keptBases.stream().mapToLong(Base::millis).min().orElse(sweptMillis);
        for (String name : round.segmentFiles) {
            stream.remove(name);
        }
        sweptNumber = round.keptNumber().orElse(sweptNumber);
    }

    /// Deletes the marks of damaged files that are gone, and returns their names.
    Set<String> deleteObsoleteMarks(Set<String> marked) throws IOException {
        Set<String> obsolete = new HashSet<>();
        for (String name : marked) {
            Optional<InputStream> file = stream.store().read(stream.path() + name);
            if (file.isPresent()) {
                file.get().close();
            } else {
                stream.unmark(name);
                obsolete.add(name);
            }
        }
        return obsolete;
    }
}
