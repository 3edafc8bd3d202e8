package io.redisreplicaset.operator.topology.model;

import java.util.Comparator;

/// A data node's replication position, ordered by epoch and then offset. A greater position contains every committed
/// write of a lesser one: an epoch has one master, so its streams are identical up to the lesser offset, and a later
/// epoch starts with everything committed before it.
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
