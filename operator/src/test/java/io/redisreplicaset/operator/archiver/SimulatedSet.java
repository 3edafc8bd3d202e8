package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.StreamPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A replica set as an archiver sees it. Its data is one number, which depends on every write and on their order.
final class SimulatedSet {
    static final String ID = "set";

    /// One write with its time record, or a command that changes no data.
    private record Write(String bytes, long lastOffset, long data) {}

    private final List<Write> backlog = new ArrayList<>();
    private final NavigableMap<Long, Long> dataByTrueTime = new TreeMap<>();

    /// The replication ids since the last empty start, each with the offset at which a failover ended it.
    private final NavigableMap<String, Long> forks = new TreeMap<>();

    private int ids;
    private String replicationId = nextId();
    private long writes;
    private int snapshots;

    SimulatedSet() {
        dataByTrueTime.put(0L, 0L);
    }

    static long apply(long data, long write) {
        return data * 1_000_003 + write;
    }

    void write(long trueMillis, long clockMillis) {
        String bytes = command("REPLCONF", "GETACK", "*", "replicaset-time", clockMillis + " " + ID)
                + command("SET", "key", "w" + ++writes);
        backlog.add(new Write(bytes, position().offset() + bytes.length(), apply(data(), writes)));
        dataByTrueTime.put(trueMillis, data());
    }

    /// Replicates a command that changes no data.
    void send(String... words) {
        String bytes = command(words);
        backlog.add(new Write(bytes, position().offset() + bytes.length(), data()));
    }

    /// The content of a base at [#position].
    String snapshot() {
        snapshots++;
        return data() + "\n";
    }

    int snapshots() {
        return snapshots;
    }

    /// Promotes a replica.
    ///
    /// @param losesWrite whether it lacks the write that was just taken
    void failOver(long trueMillis, boolean losesWrite) {
        if (losesWrite) {
            backlog.removeLast();
        }
        forks.put(replicationId, position().offset());
        replicationId = nextId();
        dataByTrueTime.put(trueMillis, data());
    }

    /// Restarts from a snapshot, and continues the stream there under a new replication id.
    void restartAt(StreamPosition snapshot, long trueMillis) {
        backlog.removeIf(write -> write.lastOffset > snapshot.offset());
        failOver(trueMillis, false);
    }

    void restartEmpty(long trueMillis) {
        backlog.clear();
        forks.clear();
        replicationId = nextId();
        dataByTrueTime.put(trueMillis, data());
    }

    StreamPosition position() {
        return new StreamPosition(replicationId, backlog.isEmpty() ? 0 : backlog.getLast().lastOffset);
    }

    long data() {
        return backlog.isEmpty() ? 0 : backlog.getLast().data;
    }

    /// Where `PSYNC` continues after a position; empty if that leaves a gap.
    Optional<StreamPosition> continuation(StreamPosition wanted) {
        Optional<Long> limit = wanted.id().equals(replicationId)
                ? Optional.of(wanted.offset())
                : Optional.ofNullable(forks.get(wanted.id()));
        return limit.map(fork -> new StreamPosition(replicationId, Math.min(fork, wanted.offset())));
    }

    /// The stream after an offset, and a notice.
    String batch(long afterOffset, long clockMillis) {
        int first = backlog.size();
        while (first > 0 && backlog.get(first - 1).lastOffset > afterOffset) {
            first--;
        }
        return backlog.subList(first, backlog.size()).stream().map(Write::bytes).collect(Collectors.joining())
                + command("REPLCONF", "replicaset-time", Long.toString(clockMillis));
    }

    /// Whether the set had this data at any true time of a span.
    boolean had(long data, long fromMillis, long toMillis) {
        return dataByTrueTime
                .subMap(Objects.requireNonNull(dataByTrueTime.floorKey(fromMillis)), true, toMillis, true)
                .containsValue(data);
    }

    private String nextId() {
        return "%040x".formatted(++ids);
    }

    private static String command(String... words) {
        return Stream.of(words)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }
}
