package io.redisreplicaset.operator.torture;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// The writes that an Async set may lose in one trial, as specified in docs/failover.md. Pure.
///
/// - A planned change loses nothing.
/// - The failure of a minority may lose writes that were acknowledged but not yet replicated, and writes that the old
///   master accepts until it detects its isolation.
/// - The simultaneous failure of a majority has no bound.
///
/// @param windows a write may be lost if it was acknowledged within one of these intervals
/// @param isUnbounded whether a majority failed at once, so that there is no bound
record LossBound(List<Window> windows, boolean isUnbounded) {
    /// The tolerated replication lag. It is normally milliseconds, but the test machine is under load.
    static final long REPLICATION_LAG_MILLIS = 1_000;

    record Window(long from, long to) {}

    /// @param isolationMillis the time after which an isolated master rejects writes
    /// @param nodes the number of data nodes
    static LossBound of(List<InjectedFault> strikes, int nodes, long isolationMillis) {
        List<InjectedFault> hits = strikes.stream()
                .filter(strike -> !strike.event().fault().isPlanned())
                .toList();
        List<Window> windows = hits.stream()
                .map(strike -> new Window(
                        strike.began() - TimeUnit.MILLISECONDS.toNanos(REPLICATION_LAG_MILLIS),
                        strike.ended() + TimeUnit.MILLISECONDS.toNanos(isolationMillis + REPLICATION_LAG_MILLIS)))
                .toList();
        boolean isMajority = hits.stream()
                .anyMatch(hit -> hitWith(hit, hits, isolationMillis).size() > (nodes - 1) / 2);
        return new LossBound(windows, isMajority);
    }

    /// The nodes that were down or still recovering when this fault began.
    private static Set<String> hitWith(InjectedFault strike, List<InjectedFault> all, long isolationMillis) {
        long recovery = TimeUnit.MILLISECONDS.toNanos(3 * (isolationMillis + REPLICATION_LAG_MILLIS));
        Set<String> nodes = new HashSet<>();
        all.stream()
                .filter(other -> other.began() <= strike.began() && other.ended() + recovery >= strike.began())
                .forEach(other -> nodes.addAll(other.nodes()));
        return nodes;
    }

    boolean allows(Operation lost) {
        return isUnbounded
                || windows.stream().anyMatch(window -> lost.ended() >= window.from() && lost.ended() <= window.to());
    }

    /// @param acknowledged all acknowledged writes of the trial
    String describe(List<Operation> acknowledged) {
        if (isUnbounded) {
            return "a majority was hit at once: no bound";
        }
        return "bound " + acknowledged.stream().filter(this::allows).count() + " writes around the faults";
    }
}
