package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.topology.model.Deadlines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/// Applies the same disruption to a set's master for several rounds, and measures the effect on a client.
final class DisruptionRounds {
    /// The number of rounds. Benchmarks raise it.
    static final int COUNT = Integer.getInteger("rrs.e2e.rounds", 1);

    private static final int LAST_LINES = 25;
    private static final int FIRST_BACKLOG = 512;

    private final KubernetesCluster cluster;
    private final UserSet set;
    private final IntFunction<PacedWriter> writers;
    private final Samples gaps = new Samples();
    private final List<Integer> reconnects = new ArrayList<>();
    private Disruption preparation = _ -> {};
    private int acknowledged;

    DisruptionRounds(KubernetesCluster cluster, UserSet set) {
        this(cluster, set, set::writer);
    }

    /// @param writers creates the client for a round, given its reply timeout in milliseconds
    DisruptionRounds(KubernetesCluster cluster, UserSet set, IntFunction<PacedWriter> writers) {
        this.cluster = cluster;
        this.set = set;
        this.writers = writers;
    }

    /// An action applied to the master or to the whole set.
    interface Disruption {
        void to(String master) throws IOException, InterruptedException;
    }

    /// Runs a step before each round, outside the measurement.
    DisruptionRounds preparedBy(Disruption step) {
        preparation = step;
        return this;
    }

    DisruptionRounds kill() throws IOException, InterruptedException {
        return disrupt(master -> cluster.signal(cluster.namespace(), master, "KILL"));
    }

    DisruptionRounds freeze() throws IOException, InterruptedException {
        return disrupt(
                PacedWriter.SHORT_REPLY_MILLIS,
                master -> cluster.signal(cluster.namespace(), master, "STOP"),
                master -> cluster.signal(cluster.namespace(), master, "CONT"));
    }

    DisruptionRounds deletePod() throws IOException, InterruptedException {
        return disrupt(master -> cluster.kubectl("delete", "pod", master, "--wait=false"));
    }

    DisruptionRounds deletePodByForce() throws IOException, InterruptedException {
        return disrupt(
                master -> cluster.kubectl("delete", "pod", master, "--wait=false", "--grace-period=0", "--force"));
    }

    DisruptionRounds switchOver() throws IOException, InterruptedException {
        return disrupt(master -> set.requestSwitchover(set.name() + (master.endsWith("-1") ? "-2" : "-1")));
    }

    DisruptionRounds rollingUpdate() throws IOException, InterruptedException {
        AtomicInteger backlog = new AtomicInteger(FIRST_BACKLOG);
        return disrupt(_ -> set.patch("{\"config\": {\"tcp-backlog\": \"" + backlog.getAndIncrement() + "\"}}"));
    }

    /// @param replyMillis how long the client waits for a reply before it connects again
    DisruptionRounds disrupt(int replyMillis, Disruption disruption, Disruption recovery)
            throws IOException, InterruptedException {
        for (int round = 0; round < COUNT; round++) {
            preparation.to(set.awaitRunning(3).master());
            if (cluster.hasWarmUp()) {
                // A set has usually run for a long time when its master fails.
                set.awaitWarmUp();
            }
            String master = set.master();
            try (PacedWriter writer = writers.apply(replyMillis).warmedUp()) {
                disruption.to(master);
                await().atMost(timeoutOfChange()).until(() -> !master.equals(set.master()));
                // The gap ends with the first write that the new master takes.
                writer.awaitWrite();
                recovery.to(master);
                set.awaitRunning(3);
                gaps.add(writer.takeLongestGap());
                reconnects.add(writer.reconnects());
                acknowledged += writer.acknowledgedCount();
                assertThat(writer.lost()).isEmpty();
            }
        }
        return this;
    }

    /// A rolling update waits for the JIT warm-up of the next master.
    private Duration timeoutOfChange() {
        return cluster.hasWarmUp() ? UserSet.TIMEOUT.plus(Deadlines.WARM_UP) : UserSet.TIMEOUT;
    }

    private DisruptionRounds disrupt(Disruption disruption) throws IOException, InterruptedException {
        return disrupt(PacedWriter.REPLY_MILLIS, disruption, _ -> {});
    }

    DisruptionRounds withoutALostConnection() {
        assertThat(reconnects).as("connections lost in each round").containsOnly(0);
        return this;
    }

    /// Prints the benchmark result. If the median exceeds the limit, prints the end of the operator's log and fails.
    void report(String what, Duration limit) {
        System.out.printf(
                "figure  %-22s longest gap of writes: %s; connections lost: %s; writes lost: 0 of %d; %s%n",
                what, gaps, reconnects, acknowledged, gaps.verdict(limit));
        if (gaps.median().compareTo(limit) > 0) {
            List<String> log = cluster.operator().log().lines().toList();
            log.subList(Math.max(0, log.size() - LAST_LINES), log.size()).forEach(System.out::println);
        }
        assertThat(gaps.median()).as("median gap of '%s'", what).isLessThanOrEqualTo(limit);
    }
}
