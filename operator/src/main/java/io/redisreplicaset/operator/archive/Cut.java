package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.text.Digests;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A file with the positions of all shards at one instant. It is written once all of them can be restored.
///
/// @param shards a bit for each shard that it names
/// @param intervalSeconds the time after which the next cut was due
/// @param checksum the first 16 hex digits of the file's SHA-256
/// @param sinceMillis the time of the previous cut if no shard has had a write since then; otherwise `millis`
public record Cut(long millis, long shards, long intervalSeconds, String checksum, long sinceMillis) {
    public static final String DIRECTORY = "cuts/";

    /// More than the file of 64 shards needs.
    public static final int MAX_BYTES = 16 * 1024;

    /// Bounds the size of a directory on a volume, which must be sorted in memory.
    public static final long MILLIS_PER_DIRECTORY = 10_000_000;

    private static final String HEADER = "rrs-cut 1\n";

    private static final String IDLE = "_idle-";

    private static final Pattern NAME = Pattern.compile(
            DIRECTORY + "\\d+/(\\d{1,15})-([0-9a-f]{1,16})-(\\d{1,9})-([0-9a-f]{16})(?:" + IDLE + "(\\d{1,15}))?");
    private static final Pattern LINE =
            Pattern.compile("(?m)^shard (\\d{1,2}) (" + StreamPosition.ID_REGEX + ") (\\d{1,18})");

    public static Cut of(long millis, Map<Integer, StreamPosition> positions, Duration interval) {
        long shards =
                positions.keySet().stream().mapToLong(shard -> 1L << shard).sum();
        return new Cut(millis, shards, interval.toSeconds(), checksum(content(positions)), millis);
    }

    /// This cut, as one that has the data of the previous cut.
    public Cut idleSince(long previousMillis) {
        return new Cut(millis, shards, intervalSeconds, checksum, previousMillis);
    }

    public boolean isIdle() {
        return sinceMillis < millis;
    }

    /// Parses [#path]; empty for any other file.
    public static Optional<Cut> parse(String path) {
        return Optional.of(NAME.matcher(path))
                .filter(Matcher::matches)
                .map(name -> new Cut(
                        Long.parseLong(name.group(1)),
                        Long.parseUnsignedLong(name.group(2), 16),
                        Long.parseLong(name.group(3)),
                        name.group(4),
                        Long.parseLong(Objects.requireNonNullElse(name.group(5), name.group(1)))));
    }

    /// The path in the archive's directory.
    public String path() {
        return DIRECTORY + millis / MILLIS_PER_DIRECTORY + "/" + millis + "-" + Long.toHexString(shards) + "-"
                + intervalSeconds + "-" + checksum + (isIdle() ? IDLE + sinceMillis : "");
    }

    public static byte[] content(Map<Integer, StreamPosition> positions) {
        return new TreeMap<>(positions)
                .entrySet().stream()
                        .map(shard -> "shard " + shard.getKey() + " "
                                + shard.getValue().id() + " " + shard.getValue().offset() + "\n")
                        .collect(Collectors.joining("", HEADER, ""))
                        .getBytes(StandardCharsets.US_ASCII);
    }

    /// Parses this cut's file; empty if it is damaged.
    public Optional<Map<Integer, StreamPosition>> positions(byte[] content) {
        Map<Integer, StreamPosition> positions = new TreeMap<>();
        LINE.matcher(new String(content, StandardCharsets.US_ASCII))
                .results()
                .forEach(line -> positions.put(
                        Integer.parseInt(line.group(1)),
                        new StreamPosition(line.group(2), Long.parseLong(line.group(3)))));
        return Optional.of(positions).filter(_ -> checksum(content).equals(checksum));
    }

    private static String checksum(byte[] content) {
        return HexFormat.of().formatHex(Digests.create("SHA-256").digest(content), 0, Segment.CHECKSUM_CHARS / 2);
    }

    static List<Integer> indexes(long shards) {
        return BitSet.valueOf(new long[] {shards}).stream().boxed().toList();
    }
}
