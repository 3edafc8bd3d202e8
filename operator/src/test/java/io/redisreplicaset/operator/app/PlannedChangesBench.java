package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.desired.NodePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPool;

/// Measures how day-2 operations affect a plain Jedis pool, with a real API server, real data nodes, `Quorum` and TLS.
/// Run by `config/bench/planned`.
@SuppressWarnings("deprecation") // applications still use JedisPool
final class PlannedChangesBench {
    private static final String NAMESPACE = "planned";
    private static final int ROUNDS = Integer.getInteger("rrs.planned.rounds", 10);
    private static final String ONLY = System.getProperty("rrs.planned.only", "");

    /// The probe interval of a real kubelet. The shorter test default would take a CPU from the measured processes.
    private static final Duration KUBELET_PERIOD = Duration.ofSeconds(1);

    /// Enough writes for the JIT to compile the data node and client code.
    private static final int WARM_UP_WRITES = 2_000;

    private static final long BUDGET_MILLIS = 50;

    /// Also the budget for a switchover, which is part of a drain.
    private static final long DRAIN_BUDGET_MILLIS = 500;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final OperatedSet set = new OperatedSet(client, NAMESPACE);
    private final SoftAssertions verdict = new SoftAssertions();

    /// The EndpointSlices of the master Service, watched as kube-proxy does.
    private final SharedIndexInformer<EndpointSlice> slices = client.discovery()
            .v1()
            .endpointSlices()
            .inNamespace(NAMESPACE)
            .withLabel("kubernetes.io/service-name", "cache")
            .inform();

    private enum Pool {
        PLAIN,
        /// The pool is connected through the terminating pod, so an error is expected. See `docs/switchover.md`.
        PLAIN_AND_CUT,
        TESTS_ON_BORROW
    }

    @Test
    void a_connection_pool_loses_no_write_and_sees_errors_only_from_terminating_pods(@TempDir Path disks)
            throws IOException {
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        try (slices;
                FakeKubelet _ = new FakeKubelet(client, NAMESPACE, RealNode.PROGRAM, disks, KUBELET_PERIOD);
                OperatorProcess _ = operator()) {
            PlannedChanges changes = new PlannedChanges(set, this::connect);
            changes.createSet();
            try (PooledCounter counter = new PooledCounter(pool(Pool.PLAIN), "warm-up")) {
                PlannedChanges.eventually(() -> counter.count() > WARM_UP_WRITES);
            }
            measure("password", Pool.PLAIN, changes::rotatePasswords);
            measure("certificate", Pool.PLAIN, changes::renewCertificate);
            measure("disk", Pool.PLAIN, changes::growDisks);
            measure("limit", Pool.PLAIN, changes::raiseLimit);
            measure("maxmemory", Pool.PLAIN, changes::changeMaxmemory);
            measure("switchover", Pool.PLAIN, changes::switchOver);
            measure("drain", Pool.PLAIN_AND_CUT, changes::drainMastersKubernetesNode);
            measure("drain, testOnBorrow", Pool.TESTS_ON_BORROW, changes::drainMastersKubernetesNode);
        }
        verdict.assertAll();
    }

    /// Each round is followed by an equally long period without a change, whose longest gap is the machine's baseline.
    private void measure(String what, Pool kind, IntConsumer change) {
        if (!what.matches(".*(" + ONLY + ").*")) {
            return;
        }
        List<Long> gaps = new ArrayList<>();
        List<Long> baselines = new ArrayList<>();
        try (PooledCounter counter = new PooledCounter(pool(kind), what)) {
            counter.takeLongestGap();
            for (int round = 0; round < ROUNDS; round++) {
                long beganNanos = System.nanoTime();
                change.accept(round);
                gaps.add(counter.takeLongestGap().toMillis());
                rest(Duration.ofNanos(System.nanoTime() - beganNanos));
                baselines.add(counter.takeLongestGap().toMillis());
                verifyWithNewClient(what, counter);
            }
            System.out.printf(
                    "figure  %-19s lost or doubled: %d of %d; errors: %d; longest gap, ms: %s; without a change: %s;"
                            + " rounds: %s%n",
                    what,
                    counter.lostOrDoubled(),
                    counter.acknowledged(),
                    counter.errors().size(),
                    spread(gaps),
                    spread(baselines),
                    gaps);
            verdict.assertThat(median(gaps))
                    .as("median of the longest gaps of '%s', ms", what)
                    .isLessThanOrEqualTo(what.matches("drain.*|switchover") ? DRAIN_BUDGET_MILLIS : BUDGET_MILLIS);
            verdict.assertThat(counter.lostOrDoubled()).as(what).isZero();
            verdict.assertThat(counter.errors())
                    .as(what)
                    .hasSizeLessThanOrEqualTo(kind == Pool.PLAIN_AND_CUT ? ROUNDS : 0);
        }
    }

    /// Checks that a new client can log in with the current connection Secret. Its handshake is excluded from the
    /// results.
    private void verifyWithNewClient(String key, PooledCounter counter) {
        long acknowledged = counter.count();
        try (Jedis newcomer = connect()) {
            assertThat(Long.parseLong(newcomer.get(key))).isGreaterThanOrEqualTo(acknowledged);
        }
        counter.takeLongestGap();
    }

    private static void rest(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException over) {
            throw new IllegalStateException(over);
        }
    }

    private static String spread(List<Long> millis) {
        return "median " + median(millis) + ", worst " + Collections.max(millis);
    }

    private static long median(List<Long> millis) {
        return millis.stream().sorted().toList().get(millis.size() / 2);
    }

    private JedisPool pool(Pool kind) {
        GenericObjectPoolConfig<Jedis> config = new GenericObjectPoolConfig<>();
        config.setTestOnBorrow(kind == Pool.TESTS_ON_BORROW);
        JedisClientConfig login = PlannedChanges.binding(set).login().build();
        return new JedisPool(config, () -> new DefaultJedisSocketFactory(service(), login).createSocket(), login);
    }

    private Jedis connect() {
        return new Jedis(service(), PlannedChanges.binding(set).login().build());
    }

    /// Returns the current endpoint of the master Service.
    private HostAndPort service() {
        EndpointSlice slice = slices.getStore().list().getFirst();
        return new HostAndPort(slice.getEndpoints().getFirst().getAddresses().getFirst(), NodePorts.MASTER);
    }

    private OperatorProcess operator() throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client.getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(Set.of(NAMESPACE), "node:1", "operator:1", false, "lease", NAMESPACE, 0),
                own,
                "operator");
        process.start();
        return process;
    }
}
