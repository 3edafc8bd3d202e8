package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.FlushGroup;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Loss;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.DamagedFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// A listing of one archive, for a restore or for users. It begins with the [ArchiveIndex], and lists only what may
/// have changed since. Not thread-safe.
///
/// The restore of a shard lists no other shard's files. It knows those from the index, and from the cuts: each was
/// written only once all shards could be restored to it.
final class ArchiveContents {
    /// Without an index, the other shards are listed too if that takes no more than about this many pages of segments.
    private static final int MAX_OTHER_PAGES = 8;

    /// Bounds the memory for a store that has lost the content of all its files.
    private static final int MAX_EMPTY_SEGMENTS = 10_000;

    private final ArchiveDirectory directory;
    private final Set<String> damaged;
    private final ArchiveIndex index;

    /// A replica set counts as shard 0.
    private final List<Integer> shards;

    /// Empty for a replica set.
    private final Optional<CutDirectory> cutDirectory;

    private final Map<Integer, StreamListing> listed = new TreeMap<>();
    private final Set<Integer> listedInFull = new HashSet<>();
    private final Map<Integer, Timeline> indexed = new TreeMap<>();
    private final Set<String> emptySegments = new HashSet<>();
    private Optional<CutTimeline> cuts = Optional.empty();
    private LastCut lastCut = LastCut.NONE;

    private ArchiveContents(ArchiveDirectory directory, Set<String> damaged) throws IOException {
        this.directory = directory;
        this.damaged = damaged;
        this.index = new IndexDirectory(directory).read();
        List<Integer> present = directory.shards();
        this.shards = present.isEmpty() ? List.of(0) : present;
        this.cutDirectory = present.isEmpty() ? Optional.empty() : Optional.of(CutDirectory.open(directory));
        index.streams().forEach((shard, entry) -> indexed.put(shard, Timeline.of(entry.outline())));
    }

    /// Lists the archive at a path, or all that have files if the path is that of a set.
    ///
    /// @param damaged the full paths of files to leave out
    static List<ArchiveContents> listAll(ArchiveDirectory path, Set<String> damaged) throws IOException {
        return listAll(path, Optional.empty(), damaged);
    }

    /// Like [#listAll(ArchiveDirectory, Set)].
    ///
    /// @param shard the only one whose files are needed
    static List<ArchiveContents> listAll(ArchiveDirectory path, Optional<Integer> shard, Set<String> damaged)
            throws IOException {
        List<ArchiveContents> all = new ArrayList<>();
        for (ArchiveDirectory directory : path.archives()) {
            if (!new ArchiveFamily(directory).isEmpty()) {
                all.add(list(directory, shard, damaged));
            }
        }
        return all;
    }

    /// @param damaged the full paths of files to leave out
    static ArchiveContents list(ArchiveDirectory directory, Set<String> damaged) throws IOException {
        return list(directory, Optional.empty(), damaged);
    }

    private static ArchiveContents list(ArchiveDirectory directory, Optional<Integer> shard, Set<String> damaged)
            throws IOException {
        ArchiveContents archive = new ArchiveContents(directory, damaged);
        archive.load(shard);
        return archive;
    }

    private void load(Optional<Integer> only) throws IOException {
        // A shard that the archive lacks has no label of the latest write.
        int first = only.filter(shards::contains).orElse(shards.getFirst());
        if (cutDirectory.isEmpty()) {
            list(first);
            return;
        }
        // Cuts come first, so that each one's segments are listed too.
        long indexedMillis = timeline(first).latestMillis().orElse(0L);
        listCuts(indexedMillis);
        list(first);
        if (latestMillis() < indexedMillis) {
            // A clock has been set back since the index.
            listCuts(latestMillis());
        }
        long otherPages = timeline(first).outline().log().pages().count() * (shards.size() - 1);
        if (only.isEmpty() || (index.streams().isEmpty() && otherPages <= MAX_OTHER_PAGES)) {
            listEveryShard();
        }
        Optional<Cut> last = latestCut();
        try {
            if (last.isPresent()) {
                lastCut = new LastCut(last.get().millis(), directory.positions(last.get()));
            }
        } catch (DamagedFileException _) {
            // It then proves nothing about idle shards.
        }
    }

    private void listCuts(long latestMillis) throws IOException {
        Optional<CutTimeline> recent = cutDirectory().since(index.cuts(), latestMillis);
        cuts = Optional.of(recent.isPresent() ? recent.get() : cutDirectory().timelineFrom(0));
    }

    /// Replaces what the index says of the cuts with a listing of all of them, if it has this time.
    void doubtCutsAt(long millis) throws IOException {
        if (cuts.filter(known -> known.cover(millis)).isPresent()) {
            cuts = Optional.of(cutDirectory().timelineFrom(0));
        }
    }

    private void listEveryShard() throws IOException {
        for (int shard : shards) {
            list(shard);
        }
    }

    private void list(int shard) throws IOException {
        if (listed.containsKey(shard)) {
            return;
        }
        StreamDirectory stream = stream(shard);
        Optional<ArchiveIndex.Entry> entry =
                index.stream(shard).filter(_ -> damaged.stream().noneMatch(path -> path.startsWith(stream.path())));
        Optional<StreamListing> recent = entry.isPresent()
                ? StreamListing.since(stream, entry.get(), notingEmptySegments(stream))
                : Optional.empty();
        if (recent.isPresent()) {
            listed.put(shard, recent.get());
        } else {
            boolean _ = listInFull(shard);
        }
    }

    /// Replaces what the index says of a shard with a listing of all its files.
    ///
    /// @return false if that has been done before
    boolean listInFull(int shard) throws IOException {
        if (!listedInFull.add(shard)) {
            return false;
        }
        listed.put(
                shard, StreamListing.ofAll(stream(shard), damaged, Long.MAX_VALUE, notingEmptySegments(stream(shard))));
        return true;
    }

    private StreamDirectory.SegmentVisitor notingEmptySegments(StreamDirectory stream) {
        return (segment, bytes) -> {
            if (bytes < StreamAudit.MIN_SEGMENT_BYTES && emptySegments.size() < MAX_EMPTY_SEGMENTS) {
                emptySegments.add(stream.path() + segment.path());
            }
        };
    }

    /// This archive without the listed segments that are too small to be whole. A restore keeps them instead, so that
    /// it refuses the latest point rather than choose an earlier one.
    ArchiveContents withoutEmptySegments() throws IOException {
        return emptySegments.isEmpty() ? this : list(directory, emptySegments);
    }

    /// Finds the files of a replay in a shard.
    ///
    /// @param millis the time of the target
    Optional<ReplayListing> find(int shard, long millis, Function<Timeline, Optional<Replay>> planner)
            throws IOException {
        list(shard);
        StreamListing listing = Objects.requireNonNull(listed.get(shard));
        StreamDirectory stream = stream(shard);
        return ReplayListing.find(
                stream,
                listing.timeline(),
                millis,
                planner,
                name -> !listing.marked().contains(name) && !damaged.contains(stream.path() + name));
    }

    /// Whether a shard's [#timeline] is recent enough to have its position in a cut.
    boolean knows(int shard, Cut cut) {
        return listed.containsKey(shard)
                || !shards.contains(shard)
                || (indexed.containsKey(shard) && CutTimeline.of(index.cuts()).cover(cut.millis()));
    }

    ArchiveDirectory directory() {
        return directory;
    }

    /// Empty for a replica set.
    Optional<CutTimeline> cuts() {
        return cuts;
    }

    CutDirectory cutDirectory() {
        return cutDirectory.orElseThrow();
    }

    StreamDirectory stream(int shard) {
        return cutDirectory.isPresent() ? directory.shard(shard) : directory.root();
    }

    /// That of the index, for a shard that was not listed.
    Timeline timeline(int shard) {
        StreamListing listing = listed.get(shard);
        if (listing != null) {
            return listing.timeline();
        }
        return shards.contains(shard) ? indexed.getOrDefault(shard, new Timeline()) : new Timeline();
    }

    Windows windows() {
        return cuts.map(all -> all.windows(this::windows)).orElseGet(timeline(0)::windows);
    }

    /// After what is known of a shard that was not listed, the cuts alone decide.
    private Windows windows(int shard) {
        Timeline timeline = timeline(shard);
        if (listed.containsKey(shard) || !shards.contains(shard)) {
            return lastCut.windows(shard, timeline);
        }
        List<Window> windows = new ArrayList<>(timeline.windows().list());
        windows.add(new Window(timeline.latestMillis().orElse(0L), Long.MAX_VALUE));
        return Windows.of(windows);
    }

    /// The label of the latest write in the listed streams; 0 if there is none.
    private long latestMillis() {
        return latestMillis(listed.keySet());
    }

    private long latestMillis(Collection<Integer> ofShards) {
        return ofShards.stream()
                .mapToLong(shard -> timeline(shard).latestMillis().orElse(0L))
                .max()
                .orElse(0);
    }

    /// The time until which some shard was archived, if that is well after the last cut, as when another shard had no
    /// master.
    Optional<Long> archivedAfter(Cut last) throws IOException {
        long millis = latestMillis(shards);
        // Cuts that were written while the streams were listed do not count as missing.
        boolean isStale = millis > last.millis()
                && !CutTimeline.standsFor(last, millis)
                && CutDirectory.open(directory)
                        .firstAfter(last.millis())
                        .filter(later -> cuts.filter(known -> known.cover(later.millis()))
                                .isEmpty())
                        .isEmpty();
        return Optional.of(millis).filter(_ -> isStale);
    }

    /// The cut with the newest data. Offsets decide, because a wrong clock may have given an older cut a later time.
    Optional<Cut> latestCut() throws IOException {
        if (latestCandidates().size() > 1) {
            // Every shard must come to the same cut, so none may go by its own files alone.
            listEveryShard();
        }
        Optional<Cut> latest = Optional.empty();
        for (Cut cut : latestCandidates()) {
            if (latest.isEmpty() || !isBefore(cut, latest.get())) {
                latest = Optional.of(cut);
            }
        }
        return latest;
    }

    private List<Cut> latestCandidates() {
        return cuts.map(all -> all.lastSince(latestMillis())).orElse(List.of());
    }

    private boolean isBefore(Cut one, Cut other) throws IOException {
        try {
            Map<Integer, StreamPosition> others = directory.positions(other);
            return directory.positions(one).entrySet().stream()
                    .anyMatch(own -> Optional.ofNullable(others.get(own.getKey()))
                            .filter(its -> timeline(own.getKey()).isBefore(own.getValue(), its))
                            .isPresent());
        } catch (DamagedFileException _) {
            // Only the times are left to order them.
            return one.millis() < other.millis();
        }
    }

    ArchiveFamily family() {
        return new ArchiveFamily(directory);
    }

    List<ArchiveStatus.LossStatus> losses() {
        Map<Integer, List<Loss>> byShard = new TreeMap<>();
        shards.forEach(shard -> byShard.put(shard, timeline(shard).losses().all()));
        return restorable(byShard);
    }

    /// Returns losses of single streams with the times to which the whole archive can be restored.
    List<ArchiveStatus.LossStatus> restorable(Map<Integer, List<Loss>> byShard) {
        return Loss.of(byShard, windows(), cuts.isPresent()).stream()
                .map(Loss::status)
                .toList();
    }

    /// Lists all flushes.
    List<FlushGroup> flushes() throws IOException {
        Map<Integer, List<Flush>> byShard = new TreeMap<>();
        for (int shard : shards) {
            List<Flush> flushes = new ArrayList<>();
            stream(shard).forEachFlush(flushes::add);
            byShard.put(shard, flushes);
        }
        return group(byShard);
    }

    /// Finds a flush by a user's id, in the index if that has every shard's part of it.
    Optional<FlushGroup> flush(String id) throws IOException {
        Map<Integer, List<Flush>> byShard = new TreeMap<>();
        index.streams().forEach((shard, entry) -> byShard.put(shard, entry.flushes()));
        Optional<FlushGroup> known =
                withId(group(byShard), id).filter(flush -> cuts.isPresent() && index.hasAllOf(flush));
        return known.isPresent() ? known : withId(flushes(), id);
    }

    private static Optional<FlushGroup> withId(List<FlushGroup> flushes, String id) {
        return flushes.stream().filter(flush -> flush.hasId(id)).findFirst();
    }

    /// Of a flush's files, only those count whose position is archived, if any is.
    private List<FlushGroup> group(Map<Integer, List<Flush>> byShard) {
        byShard.replaceAll((shard, flushes) -> flushes.stream()
                .sorted(Comparator.comparing(
                        flush -> timeline(shard).to(flush.before()).isEmpty()))
                .toList());
        return FlushGroup.of(byShard);
    }
}
