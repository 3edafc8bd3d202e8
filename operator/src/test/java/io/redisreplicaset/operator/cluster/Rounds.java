package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// The same blow to the master of a set, round after round, and what a client notices.
final class Rounds {
    /// More of them for a benchmark: `config/bench/cluster`.
    static final int COUNT = Integer.getInteger("rrs.e2e.rounds", 3);

    private static final int LAST_LINES = 25;
    private static final Duration WARM_UP = Duration.ofSeconds(1);

    private final KubernetesCluster cluster;
    private final UserSet set;
    private final IntFunction<PacedWriter> writers;
    private final List<Duration> gaps = new ArrayList<>();
    private final List<Integer> reconnects = new ArrayList<>();
    private int acknowledged;

    Rounds(KubernetesCluster cluster, UserSet set) {
        this(cluster, set, set::writer);
    }

    /// @param writers makes the client of a round, given how many milliseconds it waits for a reply
    Rounds(KubernetesCluster cluster, UserSet set, IntFunction<PacedWriter> writers) {
        this.cluster = cluster;
        this.set = set;
        this.writers = writers;
    }

    /// What happens to the master, or to the whole set.
    interface Blow {
        void to(String master) throws IOException, InterruptedException;
    }

    /// @param replyMillis how long the client waits for a reply before it connects again
    Rounds strike(int replyMillis, Blow blow, Blow recovery) throws IOException, InterruptedException {
        for (int round = 0; round < COUNT; round++) {
            set.awaitRunning(3);
            String master = set.master();
            try (PacedWriter writer = writing(replyMillis)) {
                blow.to(master);
                await().atMost(UserSet.PATIENCE).until(() -> !master.equals(set.master()));
                // The gap ends with the first write that the new master takes.
                int before = writer.acknowledgedCount();
                await().atMost(UserSet.PATIENCE).until(() -> writer.acknowledgedCount() > before);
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

    Rounds strike(Blow blow) throws IOException, InterruptedException {
        return strike(PacedWriter.REPLY_MILLIS, blow, _ -> {});
    }

    private PacedWriter writing(int replyMillis) {
        PacedWriter writer = writers.apply(replyMillis);
        await().atMost(UserSet.PATIENCE).pollDelay(WARM_UP).until(() -> writer.acknowledgedCount() > 0);
        writer.takeLongestGap();
        return writer;
    }

    Rounds withoutALostConnection() {
        assertThat(reconnects).as("connections lost in each round").containsOnly(0);
        return this;
    }

    /// Prints the row of a benchmark, and fails where the median is above the bar: then with the operator's last words.
    void report(String what, Duration bar) {
        List<Long> millis = gaps.stream().map(Duration::toMillis).sorted().toList();
        long median = millis.get(millis.size() / 2);
        System.out.printf(
                "figure  %-22s longest gap of writes, ms: median %d, worst %d; connections lost: %s; writes lost: 0 of"
                        + " %d; rounds: %s%n",
                what, median, millis.getLast(), reconnects, acknowledged, millis);
        if (median > bar.toMillis()) {
            List<String> log = cluster.operator().log().lines().toList();
            log.subList(Math.max(0, log.size() - LAST_LINES), log.size()).forEach(System.out::println);
        }
        assertThat(median).as("median gap of '%s', ms", what).isLessThanOrEqualTo(bar.toMillis());
    }
}
