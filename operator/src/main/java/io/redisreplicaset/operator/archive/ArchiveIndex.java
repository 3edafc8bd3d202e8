package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// What an archiver knew of an archive's files at some time. It is only a cache: it names files, a reader lists what
/// has changed since, and an archive is complete without it.
///
/// @param streams by shard; a replica set counts as shard 0
/// @param cuts empty for a replica set
public record ArchiveIndex(Map<Integer, Entry> streams, List<CutTimeline.Stretch> cuts) {
    public static final String DIRECTORY = "index/";
    public static final ArchiveIndex NONE = new ArchiveIndex(Map.of(), List.of());

    /// Bounds the memory for an application that flushes all the time. The store has all of them.
    public static final int MAX_FLUSHES = 100;

    private static final String HEADER = "rrs-index 1";
    private static final Pattern NAME = Pattern.compile(DIRECTORY + "\\d{12}-[0-9a-f]{16}\\.gz");

    /// One stream.
    ///
    /// @param marked the damaged files that the outline leaves out, relative to the stream's directory
    /// @param flushes the latest [#MAX_FLUSHES]
    public record Entry(StreamOutline outline, Set<String> marked, List<Flush> flushes) {}

    /// Whether a path in the archive's directory is that of an index.
    public static boolean isName(String path) {
        return NAME.matcher(path).matches();
    }

    public Optional<Entry> stream(int shard) {
        return Optional.ofNullable(streams.get(shard));
    }

    /// Whether no shard can have a part of a flush that the index lacks.
    public boolean hasAllOf(FlushGroup flush) {
        long firstMillis = flush.first().millis();
        long lastMillis =
                flush.byShard().values().stream().mapToLong(Flush::millis).max().orElse(firstMillis);
        boolean hasDroppedSome = streams.values().stream()
                .anyMatch(entry -> entry.flushes.size() >= MAX_FLUSHES
                        && entry.flushes.stream()
                                .allMatch(kept -> kept.millis() >= firstMillis - FlushGroup.MAX_STEP_MILLIS));
        return !hasDroppedSome
                && (flush.byShard().keySet().containsAll(streams.keySet())
                        || CutTimeline.of(cuts).cover(lastMillis + FlushGroup.MAX_STEP_MILLIS));
    }

    /// The part that does not change while the streams merely grow. A reader of one shard learns of the other shards'
    /// failovers, gaps and flushes only from the index, so a new one is due when this changes.
    public List<Object> shape() {
        List<Object> shape = new ArrayList<>();
        new TreeMap<>(streams).forEach((shard, entry) -> {
            shape.add(shard);
            entry.outline.log().stretches().forEach(stretch -> shape.add(stretch.first()));
            Timeline.of(entry.outline).windows().list().forEach(window -> shape.add(window.fromMillis()));
            shape.add(entry.marked);
            shape.add(entry.flushes);
        });
        cuts.forEach(stretch -> shape.add(stretch.fromMillis()));
        return shape;
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        cuts.forEach(stretch ->
                lines.add("cuts " + stretch.fromMillis() + " " + (stretch.joinsPrevious() ? "joined " : "apart ")
                        + stretch.last().path()));
        new TreeMap<>(streams).forEach((shard, entry) -> {
            entry.outline
                    .log()
                    .stretches()
                    .forEach(stretch -> lines.add("log " + stretch.first().path() + " "
                            + stretch.last().path()));
            entry.outline.bases().forEach(base -> lines.add("base " + base.path() + " " + base.bytes()));
            new TreeSet<>(entry.marked).forEach(name -> lines.add("damaged " + name));
            entry.flushes.forEach(flush -> lines.add("flush " + flush.path()));
            lines.add("shard " + shard + (entry.outline.hasAllBases() ? " all-bases" : " some-bases"));
        });
        return lines;
    }

    /// Parses [#lines]; empty for anything else, such as a later release's format.
    public static Optional<ArchiveIndex> parse(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
            return Optional.empty();
        }
        Parser parser = new Parser();
        try {
            lines.stream().skip(1).forEach(line -> parser.take(line.split(" ", -1)));
        } catch (NoSuchElementException | IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
        return Optional.of(new ArchiveIndex(parser.streams, parser.cuts));
    }

    /// The line `shard` ends the lines of one stream.
    private static final class Parser {
        final Map<Integer, Entry> streams = new TreeMap<>();
        final List<CutTimeline.Stretch> cuts = new ArrayList<>();
        private final List<Stretch> log = new ArrayList<>();
        private final List<Base> bases = new ArrayList<>();
        private final List<String> marked = new ArrayList<>();
        private final List<Flush> flushes = new ArrayList<>();

        void take(String[] words) {
            switch (words[0]) {
                case "cuts" ->
                    cuts.add(new CutTimeline.Stretch(
                            Long.parseLong(words[1]), Cut.parse(words[3]).orElseThrow(), words[2].equals("joined")));
                case "log" ->
                    log.add(new Stretch(
                            Segment.parse(words[1]).orElseThrow(),
                            Segment.parse(words[2]).orElseThrow()));
                case "base" ->
                    bases.add(Base.parse(words[1], Long.parseLong(words[2])).orElseThrow());
                case "damaged" -> marked.add(words[1]);
                case "flush" -> flushes.add(Flush.parse(words[1]).orElseThrow());
                case "shard" -> endStream(Integer.parseInt(words[1]), words[2].equals("all-bases"));
                default -> throw new IllegalArgumentException(words[0]);
            }
        }

        private void endStream(int shard, boolean hasAllBases) {
            StreamOutline outline =
                    new StreamOutline(new LogOutline(List.copyOf(log)), List.copyOf(bases), hasAllBases);
            streams.put(shard, new Entry(outline, Set.copyOf(marked), List.copyOf(flushes)));
            List.of(log, bases, marked, flushes).forEach(List::clear);
        }
    }
}
