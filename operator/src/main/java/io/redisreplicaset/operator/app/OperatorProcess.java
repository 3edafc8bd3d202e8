package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.coordinator.MonotonicClock;
import io.redisreplicaset.operator.page.DashboardSource;
import io.redisreplicaset.operator.page.PageServer;
import io.redisreplicaset.operator.reconcile.SetReconciler;
import io.redisreplicaset.operator.reconcile.Takeover;
import io.redisreplicaset.operator.reconcile.backup.BackupReconciler;
import io.redisreplicaset.operator.reconcile.kube.ApiServerWait;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.ReconcilePredicate;
import io.redisreplicaset.operator.reconcile.sharded.ShardedSetReconciler;
import io.redisreplicaset.operator.telemetry.EventRecorder;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires up the operator's components, starts them, and shuts them down in order.
final class OperatorProcess implements AutoCloseable {
    private static final Duration STARTUP_RETRY = Duration.ofMillis(250);
    private static final Logger LOG = LoggerFactory.getLogger(OperatorProcess.class);

    private final OperatorSettings settings;
    private final KubernetesClient client;
    private final OperatorMetrics metrics;
    private final EventRecorder recorder;
    private final SetReconciler reconciler;
    private final ShardedSetReconciler shardedSets;
    private final DeferredController shardedController;
    private final DeferredController backupController;
    private final ApiServerWait apiServer;
    private final LeaderElector leadership;
    private final Operator operator;
    private final HealthServer health;
    private final WatchHealth watches = new WatchHealth();
    private final MonotonicClock clock = new MonotonicClock();
    private volatile @Nullable PageServer page;

    /// @param client closed when this object is closed
    /// @param pod the operator's pod name, or another unique name
    OperatorProcess(OperatorSettings settings, KubernetesClient client, String pod) throws IOException {
        this.settings = settings;
        this.client = client;
        apiServer = new ApiServerWait(client, settings.namespaces(), RedisReplicaSet.class, STARTUP_RETRY);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        metrics = new OperatorMetrics(registry);
        bindJvm(registry);
        // Give this operator process a unique id. In a failover, data nodes grant their votes to that id. The random
        // suffix stops a restarted operator from reusing old votes.
        String coordinator = pod + "-"
                + HexFormat.of().toHexDigits(RandomGenerator.getDefault().nextInt());
        recorder = new EventRecorder(client, coordinator, metrics, InstantSource.system());
        SetEvents events = new SetEvents(recorder, metrics, new MonotonicClock());
        String namespace = Optional.ofNullable(settings.leaseNamespace())
                .or(() -> Optional.ofNullable(client.getNamespace()))
                .orElse("default");
        leadership = new LeaderElector(client, settings.lease(), namespace, pod, new MonotonicClock());
        BooleanSupplier leads = settings.leaderElection() ? leadership::leads : () -> true;
        var env = new OperatorEnvironment(client, events, metrics, new MonotonicClock(), InstantSource.system());
        reconciler = new SetReconciler(env, settings.dataNodeImage(), settings.operatorImage(), coordinator, leads);
        operator = new Operator(configuration -> OperatorSdkConfig.configure(configuration, client));
        operator.register(reconciler, controller -> OperatorSdkConfig.configure(controller, settings.namespaces()));
        var backups = new BackupReconciler(env, settings.operatorImage(), settings.confinement(), leads);
        backupController = new DeferredController(
                client, settings.namespaces(), RedisReplicaSetBackup.class, backups, (_, _) -> true);
        shardedSets = new ShardedSetReconciler(env, settings.operatorImage(), reconciler::observeShard, leads);
        reconciler.onViewChanged(shardedSets::viewChanged);
        shardedController = new DeferredController(
                client, settings.namespaces(), RedisShardedSet.class, shardedSets, ReconcilePredicate::isChange);
        health = new HealthServer(settings.port(), this::whyUnready, registry::scrape);
        if (!settings.leaderElection()) {
            metrics.leads(true);
        }
    }

    private static void bindJvm(PrometheusMeterRegistry registry) {
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        @SuppressWarnings("resource") // Never closed: the GC listener is needed until the process exits.
        JvmGcMetrics collections = new JvmGcMetrics();
        collections.bindTo(registry);
    }

    /// Serves the read-only dashboard until shutdown. It binds to loopback, so access needs a port-forward.
    ///
    /// @param port 0 to pick a free port
    /// @return the dashboard's address
    String serveDashboard(int port) throws IOException {
        PageServer server = new PageServer(port, new MonotonicClock());
        page = server;
        server.show(new DashboardSource(reconciler::shown, shardedSets::shown, Optional.empty()));
        LOG.info("the dashboard is at {}", server.address());
        return server.address();
    }

    /// Starts the operator. Blocks without a timeout until the informer caches are synced or this object is closed.
    void start() {
        health.start();
        LOG.info(
                "rrs {} manages the sets in {}; health and metrics on port {}",
                RrsVersion.text(),
                settings.namespaces().isEmpty() ? "all namespaces" : String.join(", ", settings.namespaces()),
                health.port());
        if (!apiServer.await()) {
            return;
        }
        operator.start();
        backupController.start();
        shardedController.start();
        LOG.info("started{}", settings.leaderElection() ? " as a standby" : "");
        if (settings.leaderElection()) {
            leadership.start(new Candidacy());
        }
    }

    private final class Candidacy implements LeaderElector.Candidate {
        @Override
        public Takeover takeover() {
            return reconciler.takeover();
        }

        @Override
        public void roleChanged(boolean leads) {
            metrics.leads(leads);
            reconciler.roleChanged();
            shardedSets.roleChanged();
        }
    }

    /// Starts the operator and blocks until the JVM shuts down.
    void run() throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "ending"));
        start();
        new CountDownLatch(1).await();
    }

    int port() {
        return health.port();
    }

    private Optional<String> whyUnready() {
        if (!operator.getRuntimeInfo().isStarted()) {
            return apiServer.obstacle().or(() -> Optional.of("starting"));
        }
        var unhealthy = operator.getRuntimeInfo().unhealthyEventSources().getOrDefault(SetReconciler.NAME, Map.of());
        List<String> failing = watches.failing(unhealthy.keySet(), clock.instant());
        return failing.isEmpty() ? Optional.empty() : Optional.of("not watching: " + String.join(", ", failing));
    }

    @Override
    public void close() {
        LOG.info("shutting down");
        apiServer.cancel();
        reconciler.drain();
        shardedController.close();
        shardedSets.close();
        backupController.close();
        operator.stop();
        reconciler.close();
        recorder.close();
        leadership.close();
        client.close();
        health.close();
        Optional.ofNullable(page).ifPresent(PageServer::close);
    }
}
