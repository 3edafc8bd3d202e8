package io.redisreplicaset.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The [FailoverGuard] stores failover records on its own thread, while the reconcile writes other parts of the status.
final class KubernetesSetRuntimeTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    private final KubernetesClient client = api(KubernetesClient.class, "");
    private final OperatorMetrics metrics = new OperatorMetrics(new SimpleMeterRegistry());
    private final EventRecorder recorder = new EventRecorder(client, "operator", metrics, CLOCK);

    private RedisReplicaSet onServer = atEpoch(1);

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
                new OperatorEnvironment(client, events, metrics, CLOCK, wallClock),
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
