package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redisreplicaset.operator.ClusterWriter;
import io.redisreplicaset.operator.HeldPermits;
import io.redisreplicaset.operator.api.LastFailoverStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.TlsSecret;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.HostAndPort;

/// The master's Kubernetes node is powered off while the API server and both operators are down.
/// `-Drrs.rounds=N` repeats that. The times are printed, and not asserted.
@Tag("long")
@Timeout(value = 90, unit = TimeUnit.MINUTES)
final class SelfElectionE2E {

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private static final int ROUNDS = Integer.getInteger("rrs.rounds", 1);
    private static final int MAX_STOP_TRIES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /// As in docs/self-election.md.
    private static final int REPLY_MILLIS = 1_000;

    private static final String SPEC = "{replicas: 3, durability: Quorum, failover: {selfElection: true},"
            + " terminationGracePeriodSeconds: 10, persistence: {enabled: true, size: 100Mi}}";

    private final Map<String, List<Long>> resumedMillis = new TreeMap<>();

    /// What the status showed last before an outage.
    private record Victim(UserSet set, String master, String kubernetesNode) {
        static Victim masterOf(UserSet set) {
            String master = set.master();
            return new Victim(set, master, set.pod(master).getSpec().getNodeName());
        }
    }

    @BeforeAll
    static void useThreeNodes() throws IOException, InterruptedException {
        CLUSTER.workers().scale(3);
    }

    @AfterEach
    void printMediansAndDeleteSets() throws IOException, InterruptedException {
        resumedMillis.forEach((path, times) -> {
            List<Long> sorted = times.stream().sorted().toList();
            long median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
            System.out.printf("self-election, %s: median %d ms of %s%n", path, median, times);
        });
        CLUSTER.workers().repair();
        CLUSTER.operator().start();
        CLUSTER.operator().awaitAllReady();
        CLUSTER.kubectl("delete", "rrsharded,rrs,pvc", "--all", "--cascade=foreground");
    }

    @Test
    void writes_resume_through_the_all_nodes_service_and_the_sentinel_port() throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("orders").apply(SPEC).awaitSpread();
        String password = set.password();
        HostAndPort all = publishedAddress("orders");
        for (int round = 0; round < ROUNDS; round++) {
            stopOperators(List.of(set));
            Victim victim = Victim.masterOf(set);
            try (PacedWriter viaAll = new PacedWriter(() -> all, password, REPLY_MILLIS).warmedUp();
                    PacedWriter viaSentinel = set.sentinelWriter(REPLY_MILLIS).warmedUp()) {
                long offNanos = beginOutage(victim);

                awaitNewWrite(viaAll);
                awaitNewWrite(viaSentinel);
                Instant resumed = Instant.now();
                record("<set>-all", viaAll.resumedAfter(offNanos));
                record("Sentinel port", viaSentinel.resumedAfter(offNanos));

                endOutage(victim, resumed);

                awaitNewWrite(viaAll);
                awaitNewWrite(viaSentinel);
                assertThat(viaAll.lost()).isEmpty();
                assertThat(viaSentinel.lost()).isEmpty();
            }
        }
    }

    @Test
    void cluster_clients_find_the_self_elected_master_of_a_shard() throws IOException, InterruptedException {
        CLUSTER.client()
                .resource("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisShardedSet
                metadata: {name: carts}
                spec: {shards: 2, template: %s}
                """.formatted(SPEC))
                .inNamespace(CLUSTER.namespace())
                .create();
        awaitAllSlots();
        List<UserSet> shards = List.of(CLUSTER.set("carts-s0"), CLUSTER.set("carts-s1"));
        String password = CLUSTER.set("carts").password();
        HostAndPort all = publishedAddress("carts");
        for (int round = 0; round < ROUNDS; round++) {
            stopOperators(shards);
            Victim victim = Victim.masterOf(shards.getFirst());
            try (ClusterWriter first = new ClusterWriter(all, Optional.of(password), "bar");
                    ClusterWriter second = new ClusterWriter(all, Optional.of(password), "foo")) {
                first.awaitWrite();
                second.awaitWrite();
                long offNanos = beginOutage(victim);

                first.awaitWrite();
                Instant resumed = Instant.now();
                record("cluster client", Duration.ofNanos(System.nanoTime() - offNanos));
                second.awaitWrite();
                try (ClusterWriter startedInOutage = new ClusterWriter(all, Optional.of(password), "bar")) {
                    startedInOutage.awaitWrite();
                }

                endOutage(victim, resumed);

                awaitAllSlots();
                first.awaitWrite();
                assertThat(first.lost()).isEmpty();
                assertThat(second.lost()).isEmpty();
            }
        }
    }

    /// The first acknowledgement may be of a write that was already under way.
    private static void awaitNewWrite(PacedWriter writer) {
        writer.awaitWrite();
        writer.awaitWrite();
    }

    /// Tries again if the operator's last act was an election that revoked the permit.
    private static void stopOperators(List<UserSet> sets) {
        BooleanSupplier havePermits = () -> sets.stream()
                .allMatch(set -> HeldPermits.areComplete(CLUSTER.client(), CLUSTER.namespace(), set.name()));
        for (int tries = 0; tries < MAX_STOP_TRIES; tries++) {
            CLUSTER.operator().awaitAllReady();
            await("permits").atMost(TIMEOUT).pollInterval(UserSet.SLOW_POLL).until(havePermits::getAsBoolean);
            sets.forEach(UserSet::awaitSpread);
            CLUSTER.operator().stop();
            if (havePermits.getAsBoolean()) {
                return;
            }
            CLUSTER.operator().start();
        }
        throw new AssertionError("the voters lose their permit whenever the operators stop");
    }

    /// Returns the [System#nanoTime] just before the power-off.
    private static long beginOutage(Victim victim) throws IOException, InterruptedException {
        Workers workers = CLUSTER.workers();
        Script.run("config/cluster/api-server", "stop").orThrow();
        long offNanos = System.nanoTime();
        workers.powerOff(victim.kubernetesNode());
        return offNanos;
    }

    /// The Kubernetes node returns before the operators, or the scheduler could place one on it while it is off.
    private static void endOutage(Victim victim, Instant resumed) throws IOException, InterruptedException {
        UserSet set = victim.set();
        CLUSTER.workers().repair();
        RedisReplicaSetStatus frozen =
                await().atMost(TIMEOUT).ignoreExceptions().until(set::status, _ -> true);
        assertThat(frozen.master()).isEqualTo(victim.master());

        CLUSTER.operator().start();

        LastFailoverStatus report = Objects.requireNonNull(await("the report of the failover")
                .atMost(TIMEOUT)
                .until(set::status, status -> !Objects.equals(status.lastFailover(), frozen.lastFailover()))
                .lastFailover());
        System.out.println("self-election, reported: " + report);
        assertThat(report.reason()).contains("without the operator");
        assertThat(report.from()).isEqualTo(victim.master()).isNotEqualTo(report.to());
        assertThat(report.at())
                .as("the time of the election, not of its discovery")
                .isBefore(resumed.plusSeconds(2));
        set.awaitReasons("FailoverCompleted");
        assertThat(set.awaitIntactVoters(3).status().lastDataLoss()).isNull();
    }

    private void record(String path, Duration resumedAfter) {
        resumedMillis.computeIfAbsent(path, _ -> new ArrayList<>()).add(resumedAfter.toMillis());
        System.out.printf("self-election, %s: writes resumed after %d ms%n", path, resumedAfter.toMillis());
    }

    /// Resolves `all-host` of the connection Secret, because this machine does not use the cluster's DNS.
    private static HostAndPort publishedAddress(String set) {
        Secret secret = await().atMost(TIMEOUT).until(named(Secret.class, set + "-connection")::get, Objects::nonNull);
        assertThat(TlsSecret.files(secret)).containsEntry("all-host", set + "-all." + CLUSTER.namespace() + ".svc");
        return new HostAndPort(
                named(Service.class, set + "-all").require().getSpec().getClusterIP(), NodePorts.REDIS);
    }

    private static void awaitAllSlots() {
        await().atMost(TIMEOUT).pollInterval(UserSet.SLOW_POLL).untilAsserted(() -> {
            RedisShardedSetStatus status =
                    named(RedisShardedSet.class, "carts").require().getStatus();
            assertThat(status.phase()).as("%s", status.phaseReason()).isEqualTo(Phase.RUNNING);
            assertThat(status.lastDataLoss()).isNull();
        });
    }

    private static <T extends HasMetadata> Resource<T> named(Class<T> kind, String name) {
        return CLUSTER.client().resources(kind).inNamespace(CLUSTER.namespace()).withName(name);
    }
}
