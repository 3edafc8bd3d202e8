package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Accesses the resource of one replica set or sharded set, the authoritative state: reads are uncached, and writes are
/// conditional on the resourceVersion. Thread-safe.
public final class SetStore<P, S, R extends CustomResource<P, S>> {
    private static final int MAX_TRIES = 3;

    private final OperatorEnvironment env;
    private final StatusWriter<P, S, R> statuses;
    private volatile R latest;
    private volatile boolean isGone;

    public SetStore(OperatorEnvironment env, R set, Supplier<R> newResource, Class<S> statusType) {
        this.env = env;
        this.statuses = new StatusWriter<>(env, newResource, statusType);
        this.latest = set;
    }

    /// Returns the resource as last read from or written to the API server.
    public R latest() {
        return latest;
    }

    /// Reads the set from the API server, bypassing the cache.
    ///
    /// @throws IllegalStateException if the set was deleted or re-created
    public R read() {
        R set = env.client().resource(latest).get();
        if (set == null
                || !latest.getMetadata().getUid().equals(set.getMetadata().getUid())) {
            isGone = true;
            throw new IllegalStateException("the " + latest.getKind() + " was deleted");
        }
        isGone = set.isMarkedForDeletion();
        R whole = statuses.complete(set);
        latest = whole;
        return whole;
    }

    /// Whether a request has shown that the set is deleted or being deleted. The informer learns that later.
    public boolean isGone() {
        return isGone;
    }

    /// Applies `change` to the latest status, and writes the result if it differs or an outdated CRD may have been
    /// upgraded. After a conflict, as with a concurrent failover, `change` is applied to the newer status.
    public void update(UnaryOperator<S> change) {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            R read = latest;
            S status = change.apply(read.getStatus());
            if ((status.equals(read.getStatus()) && !statuses.isRetryDue(read))
                    || replace(read, status).isPresent()) {
                return;
            }
            read();
        }
    }

    /// Replaces the status if the resource is unchanged since it was read.
    ///
    /// @return the updated resource, or empty on a conflict
    public Optional<R> replace(R read, S status) {
        try {
            Optional<R> stored = statuses.replace(read, status);
            if (stored.isPresent()) {
                latest = stored.get();
                env.metrics().wrote("status");
            }
            return stored;
        } catch (KubernetesClientException refused) {
            isGone = refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
            throw refused;
        }
    }
}
