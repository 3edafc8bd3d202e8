package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// The metrics that are counted for each key or slot.
///
/// @param cpu the time that commands take on the main thread
/// @param net the bytes of requests and replies
public record TrafficMetrics(boolean cpu, boolean net) {
    public static final TrafficMetrics NONE = new TrafficMetrics(false, false);

    /// The words of `cluster-slot-stats-enabled` in Redis. `mem` has no effect here.
    public static final List<String> WORDS = List.of("no", "yes", "cpu", "net", "mem");

    /// Reads the value of `cluster-slot-stats-enabled`.
    public static TrafficMetrics of(List<String> given) {
        List<String> words = given.stream().map(Ascii::lowerCase).toList();
        boolean isAll = words.contains("yes");
        return new TrafficMetrics(isAll || words.contains("cpu"), isAll || words.contains("net"));
    }

    public boolean isAny() {
        return cpu || net;
    }

    TrafficMetrics or(TrafficMetrics other) {
        return new TrafficMetrics(cpu || other.cpu, net || other.net);
    }
}
