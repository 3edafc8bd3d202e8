package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import java.net.HttpURLConnection;
import java.util.Set;

/// Interprets the errors of Kubernetes API requests.
public final class ApiErrors {
    /// HTTP codes for which an immediate retry would not help. 500 comes from a dead webhook or an exhausted NodePort
    /// range.
    private static final Set<Integer> LASTING_REFUSALS = Set.of(400, 403, 422, 500);

    private ApiErrors() {}

    /// Returns the API server's error message, without the request and status details that the client library adds.
    public static String messageOf(Exception failure) {
        return failure instanceof KubernetesClientException refused
                        && refused.getStatus() != null
                        && refused.getStatus().getMessage() != null
                ? refused.getStatus().getMessage()
                : PlainReason.of(failure);
    }

    public static boolean isLasting(KubernetesClientException refused) {
        return LASTING_REFUSALS.contains(refused.getCode());
    }

    /// Whether the object was changed or deleted since it was read.
    public static boolean isStale(KubernetesClientException refused) {
        return refused.getCode() == HttpURLConnection.HTTP_CONFLICT
                || refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /// Returns the obstacle for a rejected write to this object.
    public static Obstacle obstacle(HasMetadata object, KubernetesClientException refused) {
        return Obstacle.of(object.getKind() + " " + object.getMetadata().getName() + ": " + messageOf(refused));
    }
}
