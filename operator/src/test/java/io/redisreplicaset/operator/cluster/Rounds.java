package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/// Applies the same disruption to a set's master for several rounds, and measures the effect on a client.
final class Rounds {
    /// The number of rounds. Benchmarks raise it.
    static final int COUNT = Integer.getInteger("rrs.e2e.rounds", 1);

    private static final int LAST_LINES = 25;
    private static final int FIRST_BACKLOG = 512;

    private final KubernetesCluster cluster;
    private final UserSet set;
    private final IntFunction<PacedWriter> writers;
    private final Samples gaps = new Samples();
    private final List<Integer> reconnects = new ArrayList<>();
    private Blow preparation = _ -> {};
    private int acknowledged;

    Rounds(KubernetesCluster cluster, UserSet set) {
        this(cluster, set, set::writer);
    }

    /// @param writers creates the client for a round, given its reply timeout in milliseconds
    Rounds(KubernetesCluster cluster, UserSet set, IntFunction<PacedWriter> writers) {
        this.cluster = cluster;
        this.set = set;
        this.writers = writers;
    }

    /// An action applied to the master or to the whole set.
    interface Blow {
        void to(String master) throws IOException, InterruptedException;
    }

    /// Runs a step before each round, outside the measurement.
    Rounds preparedBy(Blow step) {
        preparation = step;
        return this;
    }

    Rounds kill() throws IOException, InterruptedException {
        return strike(master -> cluster.signal(cluster.namespace(), master, "KILL"));
    }

    Rounds freeze() throws IOException, InterruptedException {
        return strike(
                PacedWriter.IMPATIENT_MILLIS,
                master -> cluster.signal(cluster.namespace(), master, "STOP"),
                master -> cluster.signal(cluster.namespace(), master, "CONT"));
    }

    Rounds deletePod() throws IOException, InterruptedException {
        return strike(master -> cluster.kubectl("delete", "pod", master, "--wait=false"));
    }

    Rounds deletePodByForce() throws IOException, InterruptedException {
        return strike(
                master -> cluster.kubectl("delete", "pod", master, "--wait=false", "--grace-period=0", "--force"));
    }

    Rounds switchOver() throws IOException, InterruptedException {
        return strike(master -> set.requestSwitchover(set.name() + (master.endsWith("-1") ? "-2" : "-1")));
    }

    Rounds rollingUpdate() throws IOException, InterruptedException {
        AtomicInteger backlog = new AtomicInteger(FIRST_BACKLOG);
        return strike(_ -> set.patch("{\"config\": {\"tcp-backlog\": \"" + backlog.getAndIncrement() + "\"}}"));
    }

    /// @param replyMillis how long the client waits for a reply before it connects again
    Rounds strike(int replyMillis, Blow blow, Blow recovery) throws IOException, InterruptedException {
        for (int round = 0; round < COUNT; round++) {
            preparation.to(set.awaitRunning(3).master());
            String master = set.master();
            try (PacedWriter writer = writers.apply(replyMillis).warmedUp()) {
                blow.to(master);
                await().atMost(UserSet.PATIENCE).until(() -> !master.equals(set.master()));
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

    private Rounds strike(Blow blow) throws IOException, InterruptedException {
        return strike(PacedWriter.REPLY_MILLIS, blow, _ -> {});
    }

    Rounds withoutALostConnection() {
        assertThat(reconnects).as("connections lost in each round").containsOnly(0);
        return this;
    }

    /// Prints the benchmark result. If the median exceeds the limit, prints the end of the operator's log and fails.
    void report(String what, Duration bar) {
        System.out.printf(
                "figure  %-22s longest gap of writes: %s; connections lost: %s; writes lost: 0 of %d%n",
                what, gaps, reconnects, acknowledged);
        if (gaps.median().compareTo(bar) > 0) {
            List<String> log = cluster.operator().log().lines().toList();
            log.subList(Math.max(0, log.size() - LAST_LINES), log.size()).forEach(System.out::println);
        }
        assertThat(gaps.median()).as("median gap of '%s'", what).isLessThanOrEqualTo(bar);
    }
}
