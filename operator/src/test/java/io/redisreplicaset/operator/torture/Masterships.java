package io.redisreplicaset.operator.torture;

import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Determines which node was certainly master at a given time, from samples of the coordinator's record.
///
/// An epoch is recorded before any node is asked to serve it. So a node that was master before an operation began, and
/// still had the highest epoch in a sample after it ended, was the only master throughout.
final class Masterships {
    private final NavigableMap<Long, MasterSample> samples = new TreeMap<>();

    /// @param epoch the master's epoch
    /// @param highestEpoch the highest epoch ever reserved
    /// @param electionEpoch the epoch of the coordinator's running election; 0 for none
    record MasterSample(String master, long epoch, long highestEpoch, long electionEpoch) {
        MasterSample(String master, long epoch, long highestEpoch) {
            this(master, epoch, highestEpoch, 0);
        }
    }

    /// @param at the time at which sampling began, in nanoseconds
    synchronized void add(long at, MasterSample sample) {
        samples.put(at, sample);
    }

    /// The epoch of the last master that was recorded; 0 before the first.
    synchronized long latestEpoch() {
        Map.Entry<Long, MasterSample> latest = samples.lastEntry();
        return latest == null ? 0 : latest.getValue().epoch();
    }

    /// The epoch in which the responding node was the only master throughout the operation; empty if uncertain.
    synchronized OptionalLong during(Operation operation) {
        Map.Entry<Long, MasterSample> before = samples.floorEntry(operation.began());
        Map.Entry<Long, MasterSample> after = samples.ceilingEntry(operation.ended());
        if (before == null || after == null) {
            return OptionalLong.empty();
        }
        MasterSample first = before.getValue();
        boolean isCertain = first.equals(after.getValue())
                && first.epoch() == first.highestEpoch()
                && first.master().equals(operation.contact().node())
                && !operation.contact().isOutdatedIn(first.epoch());
        return isCertain ? OptionalLong.of(first.epoch()) : OptionalLong.empty();
    }

    /// Describes the last master that was recorded up to the given time.
    synchronized String describe(long at) {
        Map.Entry<Long, MasterSample> known = samples.floorEntry(at);
        return known == null
                ? "before the first master"
                : "epoch " + known.getValue().epoch() + " of "
                        + known.getValue().master();
    }
}
