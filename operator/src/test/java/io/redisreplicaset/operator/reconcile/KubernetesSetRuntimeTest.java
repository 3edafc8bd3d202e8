package io.redisreplicaset.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.reconcile.backup.Backups;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNodeEventSource;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.telemetry.EventRecorder;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The status has several writers: the reconcile, the [FailoverGuard] on its own thread, and earlier leaders.
final class KubernetesSetRuntimeTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    private final KubernetesClient client = api(KubernetesClient.class, "");
    private final OperatorMetrics metrics = new OperatorMetrics(new SimpleMeterRegistry());
    private final EventRecorder recorder = new EventRecorder(client, "operator", metrics, CLOCK);

    private RedisReplicaSet onServer = atEpoch(1);
    private Instant steadyNow = CLOCK.instant();

    /// The wall clock is read while a status is built, which is when the guard interferes.
    private final KubernetesSetRuntime runtime = runtime(() -> {
        storeNextEpoch();
        return CLOCK.instant();
    });

    @AfterEach
    void closeRecorder() {
        recorder.close();
    }

    @Test
    void the_status_write_for_a_failed_reconcile_keeps_the_epoch_of_a_concurrent_failover() {
        runtime.parts().status.reconcileFailed(onServer, new IllegalStateException("refused"));

        assertThat(onServer.getStatus().epoch()).isEqualTo(2);
    }

    @Test
    void the_status_write_for_an_invalid_spec_keeps_the_epoch_of_a_concurrent_failover() {
        runtime.parts()
                .status
                .report(
                        onServer,
                        Phase.INVALID,
                        status -> status.toBuilder().phase(Phase.INVALID).build());

        assertThat(onServer.getStatus().epoch()).isEqualTo(2);
    }

    @Test
    void a_new_leader_keeps_a_stored_obstacle_until_every_step_has_a_result() {
        SetStatusWriter writer = runtime(CLOCK).parts().status;
        writer.reconcileFailed(onServer, new IllegalStateException("exceeded quota"));
        RedisReplicaSetStatus stalled = onServer.getStatus();
        assertThat(stalled.holds(ConditionType.STALLED)).isTrue();
        writer.standBy();

        assertThat(nextStatus(writer)).isEqualTo(stalled);
        writer.reconcileSucceeded(false);
        assertThat(nextStatus(writer)).isEqualTo(stalled);
        writer.obstacles.source("updating pods").begin();
        writer.reconcileSucceeded(true);
        assertThat(nextStatus(writer)).isEqualTo(stalled);

        writer.obstacles.source("updating pods").end(List.of());
        writer.reconcileSucceeded(true);
        assertThat(nextStatus(writer).holds(ConditionType.OBSTRUCTED)).isFalse();
        assertThat(nextStatus(writer).holds(ConditionType.STALLED)).isFalse();
    }

    @Test
    void a_new_leader_drops_the_obstacles_of_an_earlier_spec() {
        runtime(CLOCK).parts().status.reconcileFailed(onServer, new IllegalStateException("exceeded quota"));

        runtime(CLOCK)
                .parts()
                .status
                .report(
                        onServer,
                        Phase.RUNNING,
                        status -> status.toBuilder().observedGeneration(7).build());

        assertThat(onServer.getStatus().holds(ConditionType.STALLED)).isFalse();
    }

    @Test
    void a_new_leader_drops_a_stored_obstacle_after_30_seconds_even_if_an_election_stays_open() {

        SetStatusWriter writer = runtime(CLOCK).parts().status;
        writer.reconcileFailed(onServer, new IllegalStateException("exceeded quota"));
        writer.standBy();
        writer.reconcileSucceeded(false);

        steadyNow = steadyNow.plus(SetStatusWriter.MAX_INCONCLUSIVE).plusSeconds(1);
        writer.reconcileSucceeded(false);

        assertThat(nextStatus(writer).holds(ConditionType.OBSTRUCTED)).isFalse();
    }

    private RedisReplicaSetStatus nextStatus(SetStatusWriter writer) {
        writer.report(onServer, Phase.RUNNING, status -> status);
        return onServer.getStatus();
    }

    private void storeNextEpoch() {
        onServer = atEpoch(2);
        var _ = runtime.record();
    }

    private static RedisReplicaSet atEpoch(long epoch) {
        RedisReplicaSet set = SpecYaml.set("cache", "replicas: 3");
        set.getMetadata().setResourceVersion(String.valueOf(epoch));
        set.setStatus(set.getStatus().toBuilder().epoch(epoch).build());
        return set;
    }

    /// Builds a runtime without the pod, PVC, EndpointSlice and backup caches, which status writes do not need.
    @SuppressWarnings("NullAway")
    private KubernetesSetRuntime runtime(InstantSource wallClock) {
        SetEvents events = new SetEvents(recorder, metrics, CLOCK);
        KubernetesNodeEventSource hosts = new KubernetesNodeEventSource(client, _ -> {});
        ReconcileContext cluster = new ReconcileContext(
                new OperatorEnvironment(client, events, metrics, () -> steadyNow, wallClock),
                null,
                null,
                null,
                _ -> true,
                hosts,
                new Backups(null, "operator"),
                "node",
                "operator",
                _ -> {});
        return new WatchedSet(onServer, cluster, () -> true, () -> {}).runtime();
    }

    /// A fake Kubernetes client that only reads the set and replaces its status.
    private <T> T api(Class<T> type, Object subject) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "resource" -> api(NamespaceableResource.class, arguments[0]);
                    case "get" -> onServer;
                    case "updateStatus" -> update((RedisReplicaSet) subject);
                    default -> throw new KubernetesClientException(method.getName() + " is not served");
                }));
    }

    private RedisReplicaSet update(RedisReplicaSet next) {
        if (!next.getMetadata()
                .getResourceVersion()
                .equals(onServer.getMetadata().getResourceVersion())) {
            throw new KubernetesClientException("modified", HttpURLConnection.HTTP_CONFLICT, null);
        }
        onServer = next;
        return next;
    }
}
