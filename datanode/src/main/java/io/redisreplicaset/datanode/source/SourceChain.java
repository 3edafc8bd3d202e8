package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The replication IDs of a set's source, of that one's source, and so on. Each standby publishes its chain in INFO,
/// so one that finds its own ID there is part of a circle.
public record SourceChain(List<ReplicationId> ids) {
    public static final SourceChain EMPTY = new SourceChain(List.of());

    public static final String CIRCLE = "the sets follow each other in a circle, so none accepts writes. Point"
            + " spec.source at the primary. If there is none, force the cut-over of the set with the newest data";

    /// In a circle, the chain would otherwise grow with every poll.
    private static final int MAX_IDS = 16;

    public SourceChain {
        ids = List.copyOf(ids);
    }

    /// The chain of a set that follows the master `source`, whose own chain is `text`.
    static SourceChain behind(ReplicationId source, String text) {
        Stream<ReplicationId> further = Arrays.stream(text.split(",", -1))
                .filter(ReplicationId::isWellFormed)
                .map(ReplicationId::new);
        return new SourceChain(
                Stream.concat(Stream.of(source), further).limit(MAX_IDS).toList());
    }

    public boolean includes(ReplicationId id) {
        return ids.contains(id);
    }

    public String text() {
        return ids.stream().map(ReplicationId::hex).collect(Collectors.joining(","));
    }
}
