package io.redisreplicaset.operator.topology.model;

import java.util.Comparator;

/// How up to date a data node is. Positions are compared by epoch (like a Raft term), and then by replication offset.
///
/// A node with a higher position has every committed write of a node with a lower one. This holds because each epoch
/// has a single master, which starts with everything committed before it.
public record HistoryPosition(long historyEpoch, long offset) implements Comparable<HistoryPosition> {
    private static final Comparator<HistoryPosition> ORDER =
            Comparator.comparingLong(HistoryPosition::historyEpoch).thenComparingLong(HistoryPosition::offset);

    @Override
    public int compareTo(HistoryPosition other) {
        return ORDER.compare(this, other);
    }

    /// Formats the position for an Event message.
    public String inWords() {
        return "the writes of epoch " + historyEpoch + " up to offset " + offset;
    }

    @Override
    public String toString() {
        return historyEpoch + ":" + offset;
    }
}
