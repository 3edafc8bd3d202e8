package io.redisreplicaset.operator.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// A simulated network with partitions, latency and loss. Hosts are identified by name, and partitions are directional.
///
/// There are two kinds of traffic. A [Lane] is one direction of a connection: ordered, lossless, and only delayed by a
/// partition. A datagram can be lost, duplicated or reordered.
final class Network {
    /// @param lossPercent the share of datagrams that are lost
    /// @param doublePercent the share of datagrams that are duplicated
    record Conditions(long minNanos, long maxNanos, int lossPercent, int doublePercent) {
        static final Conditions CALM = new Conditions(VirtualTime.MS, VirtualTime.MS, 0, 0);
    }

    private record Cut(String from, String to) {}

    private final VirtualTime time;
    private final SplittableRandom random;
    private final Set<Cut> cuts = new LinkedHashSet<>();
    /// The hosts that are down, each with the tasks to run when it recovers.
    private final Map<String, List<Runnable>> down = new HashMap<>();
    private final List<Lane> waiting = new ArrayList<>();
    private Conditions conditions = Conditions.CALM;

    Network(VirtualTime time, SplittableRandom random) {
        this.time = time;
        this.random = random;
    }

    void conditions(Conditions newConditions) {
        conditions = newConditions;
    }

    VirtualTime time() {
        return time;
    }

    boolean isCut(String from, String to) {
        return !cuts.isEmpty() && cuts.contains(new Cut(from, to));
    }

    void cut(String from, String to) {
        cuts.add(new Cut(from, to));
    }

    void cutBothWays(String a, String b) {
        cut(a, b);
        cut(b, a);
    }

    void heal(String from, String to) {
        cuts.remove(new Cut(from, to));
        resume();
    }

    void healBothWays(String a, String b) {
        cuts.remove(new Cut(a, b));
        heal(b, a);
    }

    void healAll() {
        cuts.clear();
        resume();
    }

    /// Marks a host as down.
    void goesDown(String host) {
        down.putIfAbsent(host, new ArrayList<>());
    }

    void comesUp(String host) {
        List<Runnable> tried = down.remove(host);
        if (tried != null) {
            tried.forEach(Runnable::run);
        }
    }

    /// Runs `then` now if the host is up, otherwise when it recovers.
    void whenUp(String host, Runnable then) {
        List<Runnable> tried = down.get(host);
        if (tried == null) {
            then.run();
        } else {
            tried.add(then);
        }
    }

    private void resume() {
        List<Lane> lanes = List.copyOf(waiting);
        waiting.clear();
        lanes.forEach(Lane::deliver);
    }

    /// Registers a blocked lane, which retries delivery when a partition heals.
    void waits(Lane lane) {
        waiting.add(lane);
    }

    long latency() {
        long spread = conditions.maxNanos() - conditions.minNanos();
        return conditions.minNanos() + (spread <= 0 ? 0 : random.nextLong(spread));
    }

    /// Sends a datagram, which arrives once, twice or not at all.
    void datagram(String from, String to, Runnable arrival) {
        if (isCut(from, to) || happens(conditions.lossPercent())) {
            return;
        }
        time.after(latency(), arrival);
        if (happens(conditions.doublePercent())) {
            time.after(latency() + random.nextLong(2 * VirtualTime.SECOND), arrival);
        }
    }

    private boolean happens(int percent) {
        return percent > 0 && random.nextInt(100) < percent;
    }
}
