package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.net.HttpURLConnection;
import java.time.InstantSource;

/// The operator's Kubernetes client, Event recorder, metrics and clocks.
///
/// @param steadyClock a monotonic clock, for timeouts and delays
/// @param wallClock for user-visible times, and for comparing with API server timestamps
public record OperatorEnvironment(
        KubernetesClient client,
        SetEvents events,
        OperatorMetrics metrics,
        InstantSource steadyClock,
        InstantSource wallClock) {
    public void emit(BackupSubject set, Reason reason, String message) {
        events.emit(SetReference.of(set), reason, message);
    }

    /// Runs an API write, and counts it in the metrics under `kind`.
    ///
    /// @return false on 409 Conflict
    public boolean writeUnlessConflict(String kind, Runnable write) {
        try {
            write.run();
            metrics.wrote(kind);
            return true;
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
            return false;
        }
    }
}
