package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The cost of losing a Kubernetes node or the API server, with the chart's and Kubernetes' defaults. Run by
/// `config/bench/node-loss`.
final class NodeLossBench {
    private static final String QUORUM = "replicas: 3, durability: Quorum";
    private static final Duration MAX_GAP = Duration.ofSeconds(3);
    private static final Duration MAX_GAP_WITH_OPERATOR = Duration.ofSeconds(4);
    private static final Duration MAX_AFTER_OUTAGE = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(20);

    /// Twice the operator's lease, so that no replica leads when the API server returns.
    private static final Duration OUTAGE = Duration.ofSeconds(Integer.getInteger("rrs.bench.outageSeconds", 30));

    /// Replaces the default of 600, which would only add waiting to every round.
    private static final int VOLUME_WAIT_SECONDS = Integer.getInteger("rrs.bench.volumeWaitSeconds", 60);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withWarmUp();

    @AfterEach
    void deleteSets() throws IOException, InterruptedException {
        CLUSTER.workers().repair();
        CLUSTER.kubectl("delete", "rrs,pvc", "--all", "--cascade=foreground");
    }

    @Test
    void master_node() throws IOException, InterruptedException {
        powerOff(node -> !node.equals(CLUSTER.operator().node())).report("master's node off", MAX_GAP);
    }

    @Test
    void operator_node() throws IOException, InterruptedException {
        powerOff(node -> node.equals(CLUSTER.operator().node()))
                .report("master's and leading operator's node off", MAX_GAP_WITH_OPERATOR);
    }

    /// Keeps the Kubernetes node off until a surviving operator leads and reports the loss. The measured write gap
    /// also covers the node's return.
    private static DisruptionRounds powerOff(Predicate<String> isVictim) throws IOException, InterruptedException {
        Workers workers = CLUSTER.workers();
        workers.scale(3);
        UserSet set = CLUSTER.set("orders").apply("{" + QUORUM + "}");
        AtomicReference<String> victim = new AtomicReference<>("");
        return new DisruptionRounds(CLUSTER, set)
                .preparedBy(_ -> {
                    CLUSTER.operator().awaitAllReady();
                    victim.set(set.awaitSpread().moveMasterTo(isVictim));
                })
                .disrupt(PacedWriter.SHORT_REPLY_MILLIS, _ -> workers.powerOff(victim.get()), _ -> {
                    await().atMost(UserSet.TIMEOUT)
                            .until(() -> !CLUSTER.operator().node().equals(victim.get())
                                    && set.status().readyReplicas() == 2);
                    workers.powerOn(victim.get());
                });
    }

    /// The Sentinel client measures only the operator's delay. A client of the Service also waits for kube-proxy,
    /// whose watches back off during the outage.
    @Test
    void api_outage() throws IOException, InterruptedException, ExecutionException {
        CLUSTER.workers().scale(3);
        UserSet set = CLUSTER.set("orders").apply("{" + QUORUM + "}");
        Samples byService = new Samples();
        Samples bySentinel = new Samples();
        int acknowledged = 0;
        for (int round = 0; round < DisruptionRounds.COUNT; round++) {
            CLUSTER.operator().awaitAllReady();
            ProcessHandle master = process(set.awaitSpread().master());
            try (PacedWriter service =
                            set.writer(PacedWriter.SHORT_REPLY_MILLIS).warmedUp();
                    PacedWriter sentinel =
                            set.sentinelWriter(PacedWriter.SHORT_REPLY_MILLIS).warmedUp()) {
                Script.run("config/cluster/api-server", "stop").orThrow();
                master.destroyForcibly();
                long backNanos = startApiServerAfter(OUTAGE);
                service.awaitWrite();
                sentinel.awaitWrite();
                // A shorter gap means that the kill missed the master, which would invalidate the measurement.
                assertThat(service.takeLongestGap()).isGreaterThanOrEqualTo(OUTAGE);
                byService.add(service.resumedAfter(backNanos));
                bySentinel.add(sentinel.resumedAfter(backNanos));
                set.awaitRunning(3);
                assertThat(service.lost()).isEmpty();
                assertThat(sentinel.lost()).isEmpty();
                acknowledged += service.acknowledgedCount() + sentinel.acknowledgedCount();
            }
        }
        System.out.printf(
                "figure  master killed in an API server outage of %d s, from /readyz to the first write: through the"
                        + " Service %s; by Sentinel %s; writes lost: 0 of %d; %s%n",
                OUTAGE.toSeconds(), byService, bySentinel, acknowledged, byService.verdict(MAX_AFTER_OUTAGE));
        assertThat(byService.median()).as("median through the Service").isLessThanOrEqualTo(MAX_AFTER_OUTAGE);
    }

    private static ProcessHandle process(String pod) throws IOException, InterruptedException {
        String pid = Script.run("config/cluster/kill", pod, CLUSTER.namespace(), "0")
                .orThrow()
                .lastLine();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /// Returns the [System#nanoTime] at which the API server first reported ready. The script polls too coarsely.
    private static long startApiServerAfter(Duration outage) throws InterruptedException, ExecutionException {
        var withoutRetries = new ConfigBuilder(CLUSTER.client().getConfiguration())
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(withoutRetries).build()) {
            FutureTask<Script.Result> start = new FutureTask<>(() -> Script.run("config/cluster/api-server", "start"));
            Thread.sleep(outage);
            Thread.ofVirtual().start(start);
            await().atMost(UserSet.TIMEOUT)
                    .pollInterval(POLL)
                    .ignoreExceptions()
                    .until(() -> "ok".equals(client.raw("/readyz")));
            long backNanos = System.nanoTime();
            start.get().orThrow();
            return backNanos;
        }
    }

    /// Both sets lose their master in the same power-off, which halves the benchmark's time.
    @Test
    void replacement() throws IOException, InterruptedException {
        Workers workers = CLUSTER.workers();
        workers.scale(4);
        UserSet cache = CLUSTER.set("cache").apply("{" + QUORUM + "}");
        UserSet ledger = CLUSTER.set("ledger")
                .apply("{" + QUORUM + ", persistence: {enabled: true, size: 100Mi},"
                        + " nodeFailure: {replaceVolumeAfterSeconds: " + VOLUME_WAIT_SECONDS + "}}");
        Samples withoutVolumes = new Samples();
        Samples withVolumes = new Samples();
        int acknowledged = 0;
        for (int round = 0; round < DisruptionRounds.COUNT; round++) {
            CLUSTER.operator().awaitAllReady();
            String victim =
                    cache.awaitSpread().moveMasterTo(ledger.awaitSpread().placement()::containsValue);
            ledger.moveMasterTo(victim::equals);
            try (PacedWriter toCache =
                            cache.writer(PacedWriter.SHORT_REPLY_MILLIS).warmedUp();
                    PacedWriter toLedger =
                            ledger.writer(PacedWriter.SHORT_REPLY_MILLIS).warmedUp()) {
                List<Duration> times = timeReplacement(List.of(cache, ledger), victim);
                withoutVolumes.add(times.getFirst());
                withVolumes.add(times.getLast());
                workers.powerOn(victim);
                cache.awaitSpread();
                ledger.awaitSpread();
                assertThat(toCache.lost()).isEmpty();
                assertThat(toLedger.lost()).isEmpty();
                acknowledged += toCache.acknowledgedCount() + toLedger.acknowledgedCount();
            }
        }
        System.out.printf(
                "figure  from power-off to three ready voters on three nodes: without volumes %s; with volumes and"
                        + " replaceVolumeAfterSeconds=%d %s; writes lost: 0 of %d%n",
                withoutVolumes, VOLUME_WAIT_SECONDS, withVolumes, acknowledged);
    }

    private static List<Duration> timeReplacement(List<UserSet> sets, String victim)
            throws IOException, InterruptedException {
        Map<UserSet, Duration> times = new HashMap<>();
        long offNanos = System.nanoTime();
        CLUSTER.workers().powerOff(victim);
        await("three voters without " + victim)
                .atMost(UserSet.TIMEOUT.multipliedBy(2).plusSeconds(VOLUME_WAIT_SECONDS))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .until(() -> {
                    sets.stream()
                            .filter(set -> set.isSpreadWithout(victim))
                            .forEach(set -> times.putIfAbsent(set, Duration.ofNanos(System.nanoTime() - offNanos)));
                    return times.size() == sets.size();
                });
        return sets.stream().map(times::get).toList();
    }
}
