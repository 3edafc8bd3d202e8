package io.redisreplicaset.operator.archive;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file with a part of the replication stream, which begins and ends between two transactions.
///
/// @param number orders the segments, whatever the clocks say
/// @param times the times of its first and last mark; empty if it has none
/// @param endsAtMark false if writes of an unknown time follow its last mark
/// @param lastOffset one below `firstOffset` if nothing was replicated
/// @param parentId the replication id under which the bytes before it are archived
/// @param parentIdleOffset the parent's bytes from `firstOffset` to this offset, which the set dropped, have no write;
///     0 if that is not known
/// @param checksum the first 16 hex digits of the file's SHA-256
public record Segment(
        long number,
        Optional<Window> times,
        boolean endsAtMark,
        String id,
        long firstOffset,
        long lastOffset,
        String parentId,
        long parentIdleOffset,
        String checksum) {
    public static final String DIRECTORY = "log/";
    public static final int CHECKSUM_CHARS = 16;

    /// Bounds the size of a directory on a volume, which must be sorted in memory.
    public static final int PER_DIRECTORY = 10_000;

    /// The names that one request lists.
    public static final int PER_PAGE = 1_000;

    private static final String OPEN_END = "_open";
    private static final String IDLE_PARENT = "_idle-";

    private static final Pattern NAME = Pattern.compile(DIRECTORY
            + "\\d+/(\\d{1,18})-(\\d{1,15})-(\\d{1,15})(" + OPEN_END + ")?-(" + StreamPosition.ID_REGEX
            + ")-(\\d{1,18})-(\\d{1,18})(?:-(" + StreamPosition.ID_REGEX + ")(?:" + IDLE_PARENT
            + "([1-9]\\d{0,17}))?)?-([0-9a-f]{16})\\.gz");

    /// A segment that tells nothing about dropped bytes.
    public Segment(
            long number,
            Optional<Window> times,
            boolean endsAtMark,
            String id,
            long firstOffset,
            long lastOffset,
            String parentId,
            String checksum) {
        this(number, times, endsAtMark, id, firstOffset, lastOffset, parentId, 0, checksum);
    }

    /// Parses [#path]; empty for any other file.
    public static Optional<Segment> parse(String path) {
        Matcher name = NAME.matcher(path);
        if (!name.matches()) {
            return Optional.empty();
        }
        Window times = new Window(Long.parseLong(name.group(2)), Long.parseLong(name.group(3)));
        return Optional.of(new Segment(
                Long.parseLong(name.group(1)),
                Optional.of(times).filter(_ -> times.fromMillis() > 0),
                name.group(4) == null,
                name.group(5),
                Long.parseLong(name.group(6)),
                Long.parseLong(name.group(7)),
                Objects.requireNonNullElse(name.group(8), name.group(5)),
                Long.parseLong(Objects.requireNonNullElse(name.group(9), "0")),
                name.group(10)));
    }

    /// The path in the stream's directory.
    public String path() {
        Window shown = times.orElse(new Window(0, 0));
        return String.format(
                Locale.ROOT,
                "%s%012d-%d-%d%s-%s-%d-%d%s%s-%s.gz",
                directory(number),
                number,
                shown.fromMillis(),
                shown.toMillis(),
                endsAtMark ? "" : OPEN_END,
                id,
                firstOffset,
                lastOffset,
                parentId.equals(id) ? "" : "-" + parentId,
                parentIdleOffset == 0 ? "" : IDLE_PARENT + parentIdleOffset,
                checksum);
    }

    /// The directory of the segment with this number, in the stream's directory.
    public static String directory(long number) {
        return String.format(Locale.ROOT, "%s%08d/", DIRECTORY, number / PER_DIRECTORY);
    }

    public static long page(long number) {
        return number / PER_PAGE;
    }

    /// The beginning of the paths of one page's segments.
    public static String pagePrefix(long page) {
        return String.format(Locale.ROOT, "%s%09d", directory(page * PER_PAGE), page);
    }

    public Segment withChecksum(String sha256) {
        return new Segment(
                number,
                times,
                endsAtMark,
                id,
                firstOffset,
                lastOffset,
                parentId,
                parentIdleOffset,
                sha256.substring(0, CHECKSUM_CHARS));
    }

    public Segment withParentIdleThrough(long offset) {
        return new Segment(number, times, endsAtMark, id, firstOffset, lastOffset, parentId, offset, checksum);
    }

    public StreamPosition end() {
        return new StreamPosition(id, lastOffset);
    }

    /// The time of its last mark; 0 if it has none.
    long toMillis() {
        return times.map(Window::toMillis).orElse(0L);
    }
}
