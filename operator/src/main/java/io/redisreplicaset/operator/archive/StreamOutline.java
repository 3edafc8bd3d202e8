package io.redisreplicaset.operator.archive;

import java.util.List;

/// All that a [Timeline] is built from.
///
/// @param hasAllBases false if the stream has further bases, which only shorten replays
public record StreamOutline(LogOutline log, List<Base> bases, boolean hasAllBases) {
    public StreamOutline withLog(LogOutline other) {
        return new StreamOutline(other, bases, hasAllBases);
    }

    public StreamOutline withBases(List<Base> others) {
        return new StreamOutline(log, others, hasAllBases);
    }
}
