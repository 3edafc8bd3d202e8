package io.redisreplicaset.operator.reconcile.secret;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.ClientAuth;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsStatus;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.ReconcilePredicate;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.CertificateTimes;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.tls.Pem;
import io.redisreplicaset.operator.tls.Rollover;
import io.redisreplicaset.operator.tls.TlsReport;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// Reconciles TLS for one replica set: executes the certificate [Rollover] and chooses the TLS setup of new pods. Makes
/// no API request for a set without TLS.
///
/// Except for [#setup], [#contextFor], [#lacksContext] and [#prefetch], call only from the reconcile thread.
public final class TlsReconciler {
    /// The maximum age of the cached Secrets: just under the one-minute reconcile interval of an idle set.
    private static final Duration REREAD_AFTER = Duration.ofSeconds(50);

    private static final Duration REREAD_INVALID_AFTER = Duration.ofSeconds(5);

    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final TlsSecrets secrets;

    private RedisReplicaSet readFor;
    private Instant rereadAt = Instant.MIN;
    private Optional<TlsReport> report = Optional.empty();

    public TlsReconciler(RedisReplicaSet set, OperatorEnvironment env, SetPods setPods) {
        this.env = env;
        this.setPods = setPods;
        this.secrets = new TlsSecrets(new NamedSecrets(env.client(), env.metrics()));
        this.readFor = set;
    }

    /// Returns the TLS setup for a pod created now.
    public TlsSetup setup(RedisReplicaSet set) {
        return TlsSetup.wantedBy(set.getSpec()).nextFrom(present(set), secrets.isUsable());
    }

    /// Returns the TLS context for connecting to a data node, or empty to connect in plaintext. The operator uses
    /// TLS only if that node also uses it for its own outgoing connections.
    public Optional<SSLContext> contextFor(RedisReplicaSet set, String node) {
        return secrets.context()
                .filter(_ -> setPods.of(set, node)
                        .filter(pod -> TlsSetup.of(pod).mode().compareTo(TlsMode.PREFERRED) >= 0)
                        .isPresent());
    }

    /// Whether the operator needs TLS to connect to some data node, but has not loaded the certificates yet.
    boolean lacksContext(RedisReplicaSet set) {
        return secrets.context().isEmpty()
                && setPods.of(set).stream()
                        .anyMatch(pod -> TlsSetup.of(pod).mode().compareTo(TlsMode.PREFERRED) >= 0);
    }

    /// Loads the certificates that [#contextFor] needs to connect to data nodes, without writing any Secret.
    void prefetch(RedisReplicaSet set) {
        if (isInUse(set)) {
            secrets.prefetch(set);
        }
    }

    /// Forces the next [#refresh] to reread the TLS Secrets, because another operator process may have changed them.
    public void expire() {
        rereadAt = Instant.MIN;
    }

    /// Rereads the Secrets if due, or if the spec or an annotation has changed. Never fails the reconcile.
    ///
    /// @param serviceIps the addresses of the master's Service
    public void refresh(RedisReplicaSet set, List<String> serviceIps) {
        if (set.getSpec().shard() != null && secrets.certify(TlsSecret.ipNames(serviceIps, setPods.of(set)))) {
            expire();
        }
        Instant now = env.steadyClock().instant();
        if (!isInUse(set) || (rereadAt.isAfter(now) && !ReconcilePredicate.isChange(set, readFor))) {
            return;
        }
        boolean needsClientAuth = Stream.concat(Stream.of(TlsSetup.wantedBy(set.getSpec())), present(set).stream())
                .anyMatch(setup -> setup.clientAuth() != ClientAuth.NONE);
        secrets.read(set, needsClientAuth, env.wallClock().instant());
        readFor = set;
        rereadAt = now.plus(secrets.isUsable() ? REREAD_AFTER : REREAD_INVALID_AFTER);
    }

    /// Returns when to try reading missing or invalid TLS Secrets again, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        boolean hasProblem =
                report.isPresent() && (!secrets.isUsable() || secrets.refusal().isPresent());
        return hasProblem && rereadAt.isBefore(latest) ? rereadAt : latest;
    }

    /// Takes the next step of a certificate renewal, unless a failover is in progress.
    public void reconcile(RedisReplicaSet set, ClusterView view) {
        if (!isInUse(set)) {
            report = Optional.empty();
        } else if (view.record().attempt().isEmpty()) {
            Optional<String> waiting = rollOver(set, view);
            TlsReport next = TlsReport.of(
                    secrets.refusal().map(Obstacle::failure),
                    secrets.deployed(),
                    waiting,
                    TlsSetup.wantedBy(set.getSpec()),
                    present(set),
                    env.wallClock().instant());
            if (!report.equals(Optional.of(next))) {
                next.warning().ifPresent(reason -> env.emit(set, reason, next.message()));
            }
            report = Optional.of(next);
        }
        env.metrics()
                .certificateExpiry(
                        SetReference.of(set),
                        report.flatMap(_ -> secrets.deployed())
                                .map(deployed -> new CertificateTimes(
                                        TlsReport.renewalOverdueAt(deployed), deployed.notAfter())));
    }

    /// Returns why the last [#reconcile] had no usable certificate, if so.
    public List<Obstacle> obstacles() {
        Obstacle.Cause cause = secrets.refusal().map(Obstacle::cause).orElse(Obstacle.Cause.OTHER);
        return report.stream()
                .filter(last -> last.warning().equals(Optional.of(Reason.CERTIFICATE_REJECTED)))
                .map(last -> new Obstacle(cause, last.message()))
                .toList();
    }

    /// Advances the certificate rollover, and returns the reason if the rollover has to wait.
    private Optional<String> rollOver(RedisReplicaSet set, ClusterView view) {
        List<Pod> pods = setPods.of(set).stream()
                .filter(pod -> TlsSetup.of(pod).hasTls())
                .toList();
        Map<String, Optional<NodeStatus.Certificates>> nodes = new HashMap<>();
        for (Pod pod : pods) {
            view.observed()
                    .node(pod.getMetadata().getName())
                    .filter(node -> node.address().isPresent())
                    .ifPresent(node -> nodes.put(node.name(), view.fresh(node).map(NodeStatus::certificates)));
        }
        // This loop ends because a certificate rotation has at most three steps: add the new CA, switch the
        // certificate, and remove the old CA.
        while (secrets.deployed().isPresent() && secrets.wanted().isPresent()) {
            Instant now = env.wallClock().instant();
            switch (new Rollover(secrets.deployed().get(), secrets.wanted().get(), nodes, now).next()) {
                case Rollover.Step.Deploy step -> deploy(set, step, pods);
                case Rollover.Step.Wait(String why) -> {
                    return Optional.of(why);
                }
                case Rollover.Step.Done() -> {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private void deploy(RedisReplicaSet set, Rollover.Step.Deploy step, List<Pod> pods) {
        try {
            String version = secrets.deploy(set, step.next());
            env.emit(set, Reason.CERTIFICATE_RENEWED, step.what());
            pods.forEach(pod -> setPods.relabel(pod, Map.of(), Map.of(TlsSecret.VERSION_ANNOTATION, version)));
        } catch (KubernetesClientException | IllegalStateException failed) {
            secrets.refuse(failed);
            rereadAt = env.steadyClock().instant().plus(REREAD_INVALID_AFTER);
        }
    }

    /// Returns the CA certificates that applications should trust, as PEM. Returns an empty Optional if clients are
    /// not offered TLS, and an empty string if the certificates are not loaded yet.
    public Optional<String> authoritiesForClients(RedisReplicaSet set) {
        return TlsSetup.wantedBy(set.getSpec()).isOfferedBy(present(set))
                ? Optional.of(secrets.deployed()
                        .map(files -> Pem.of(files.authorities()))
                        .orElse(""))
                : Optional.empty();
    }

    /// Returns the status with `tls` and the `TlsReady` condition, or without them if the set has no TLS.
    public RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        if (!isInUse(set)) {
            return status.toBuilder()
                    .tls(null)
                    .withoutCondition(ConditionType.TLS_READY)
                    .build();
        }
        StatusBuilder builder = status.toBuilder();
        TlsMode mode = TlsSetup.wantedBy(set.getSpec()).lowest(present(set));
        secrets.deployed()
                .ifPresent(files -> builder.tls(new TlsStatus(mode, Pem.fingerprint(files.leaf()), files.notAfter())));
        report.ifPresent(known -> builder.condition(
                known.condition(env.wallClock().instant(), set.getMetadata().getGeneration())));
        return builder.build();
    }

    private boolean isInUse(RedisReplicaSet set) {
        return set.getSpec().tls() != null || present(set).stream().anyMatch(TlsSetup::hasTls);
    }

    private List<TlsSetup> present(RedisReplicaSet set) {
        return TlsSetup.present(setPods.of(set), set.getStatus(), secrets.isUsable());
    }
}
