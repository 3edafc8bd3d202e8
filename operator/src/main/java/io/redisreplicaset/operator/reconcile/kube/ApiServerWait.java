package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.failure.PlainReason;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delays a controller until it can list its resources. Exiting instead would put the pod into CrashLoopBackOff,
/// which outlasts an API server outage by up to five minutes.
public final class ApiServerWait {
    /// The poll interval for a kind that failovers do not need.
    public static final Duration SLOW_RETRY = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerWait.class);

    private final KubernetesClient client;
    private final Set<String> namespaces;
    private final Class<? extends HasMetadata> kind;
    private final Duration retry;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private volatile Optional<String> obstacle = Optional.empty();

    /// @param namespaces the namespaces to watch; empty for all
    public ApiServerWait(
            KubernetesClient client, Set<String> namespaces, Class<? extends HasMetadata> kind, Duration retry) {
        this.client = client;
        this.namespaces = namespaces;
        this.kind = kind;
        this.retry = retry;
    }

    /// Blocks until the resources can be listed.
    ///
    /// @return false if the wait was cancelled
    public boolean await() {
        try {
            do {
                Optional<String> found = tryToList();
                if (!found.equals(obstacle)) {
                    found.ifPresent(LOG::warn);
                }
                obstacle = found;
            } while (obstacle.isPresent() && !cancelled.await(retry.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
        return cancelled.getCount() > 0;
    }

    /// Returns why the resources cannot be listed now, or empty if they can.
    public Optional<String> tryToList() {
        var sets = client.resources(kind);
        var one = new ListOptionsBuilder().withLimit(1L).build();
        try {
            if (namespaces.isEmpty()) {
                sets.inAnyNamespace().list(one);
            } else {
                namespaces.forEach(namespace -> sets.inNamespace(namespace).list(one));
            }
            return Optional.empty();
        } catch (KubernetesClientException failed) {
            String awaited = switch (failed.getCode()) {
                case HttpURLConnection.HTTP_NOT_FOUND -> "the " + kind.getSimpleName() + " CRD to be installed";
                case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                    "permission to list " + kind.getSimpleName() + "s";
                default -> "the API server";
            };
            return Optional.of("waiting for " + awaited + ": " + PlainReason.of(failed));
        }
    }

    /// Returns why startup is blocked, or empty if it is not.
    public Optional<String> obstacle() {
        return obstacle;
    }

    public void cancel() {
        cancelled.countDown();
    }
}
