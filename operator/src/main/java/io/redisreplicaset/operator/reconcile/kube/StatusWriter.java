package io.redisreplicaset.operator.reconcile.kube;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Writes the status of any of the operator's kinds, also while the installed CRD is that of an earlier release.
/// Thread-safe.
///
/// The parts that the CRD does not know are withheld: they stay in memory, and [#complete] adds them to each read.
/// Callers thus see what they wrote, and repeat neither a write nor an Event. The parts are forgotten at a restart and
/// when another process changes the status, which then looks as if that earlier release had written it.
///
/// Every write offers the whole status first. That needs no permission to read CRDs, and no cached schema.
public final class StatusWriter<P, S, R extends CustomResource<P, S>> {
    /// How often an unchanged status is offered again, at most, while parts of it are withheld.
    public static final Duration RETRY = Duration.ofSeconds(30);

    /// The oldest entry is dropped beyond this, because a writer is not told of deleted resources.
    private static final int MAX_RESOURCES = 1_024;

    private record Withheld<S>(S whole, S stored, Instant retryAt) {}

    private final OperatorEnvironment env;
    private final Supplier<R> newResource;
    private final Class<S> statusType;

    /// The last write of each resource that was ever warned about, by UID. Guarded by `this`.
    private final LinkedHashMap<String, Withheld<S>> withheld = new LinkedHashMap<>();

    public StatusWriter(OperatorEnvironment env, Supplier<R> newResource, Class<S> statusType) {
        this.env = env;
        this.newResource = newResource;
        this.statusType = statusType;
    }

    /// Returns a resource from the API server with the withheld parts of its status.
    public R complete(R read) {
        return withheldFrom(read)
                .filter(last -> last.stored().equals(read.getStatus()))
                .map(last -> withStatus(read, last.whole()))
                .orElse(read);
    }

    /// Whether the status should be written even if it is unchanged, because the CRD may have been upgraded.
    public boolean isRetryDue(R resource) {
        return withheldFrom(resource)
                .filter(last -> !env.steadyClock().instant().isBefore(last.retryAt()))
                .isPresent();
    }

    /// Replaces the status if the resource is unchanged since it was read.
    ///
    /// @return the updated resource with the whole status, or empty on a conflict
    public Optional<R> replace(R read, S status) {
        try {
            return Optional.of(write(read, status));
        } catch (KubernetesClientException refused) {
            if (refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private R write(R read, S whole) {
        Set<String> unknown = new TreeSet<>();
        S sent = whole;
        R stored;
        try {
            stored = send(read, whole);
        } catch (KubernetesClientException refused) {
            if (causes(refused).isEmpty()) {
                throw refused;
            }
            JsonNode known = tree(whole);
            unknown.addAll(StatusTree.removeRejected(known, causes(refused)));
            if (unknown.isEmpty()) {
                throw refused;
            }
            sent = env.client().getKubernetesSerialization().convertValue(known, statusType);
            stored = send(read, sent);
        }
        if (!sent.equals(stored.getStatus())) {
            StatusTree.pruned("status", tree(sent), tree(stored.getStatus())).forEach(unknown::add);
        }
        S seen = unknown.isEmpty() ? stored.getStatus() : whole;
        remember(stored, seen, unknown);
        return withStatus(stored, seen);
    }

    /// The metadata carries the resourceVersion, which makes the update conditional.
    private R send(R read, S status) {
        return env.client().resource(withStatus(read, status)).updateStatus();
    }

    private synchronized void remember(R stored, S whole, Set<String> unknown) {
        String uid = stored.getMetadata().getUid();
        if (!withheld.containsKey(uid)) {
            if (unknown.isEmpty()) {
                return;
            }
            ObjectMeta metadata = stored.getMetadata();
            env.events()
                    .emit(
                            new SetReference(metadata.getNamespace(), metadata.getName(), uid, stored.getKind()),
                            Reason.CRD_OUTDATED,
                            "The " + stored.getKind()
                                    + " CRD is older than the operator. Apply the CRDs of the operator's release;"
                                    + " until then the status omits newer parts, such as "
                                    + String.join(", ", unknown));
        }
        withheld.putLast(
                uid,
                new Withheld<>(
                        whole, stored.getStatus(), env.steadyClock().instant().plus(RETRY)));
        if (withheld.size() > MAX_RESOURCES) {
            withheld.pollFirstEntry();
        }
    }

    private synchronized Optional<Withheld<S>> withheldFrom(R resource) {
        return Optional.ofNullable(withheld.get(resource.getMetadata().getUid()))
                .filter(last -> !last.whole().equals(last.stored()));
    }

    private R withStatus(R resource, S status) {
        R copy = newResource.get();
        copy.setMetadata(resource.getMetadata());
        copy.setSpec(resource.getSpec());
        copy.setStatus(status);
        return copy;
    }

    private JsonNode tree(S status) {
        return env.client().getKubernetesSerialization().convertValue(status, JsonNode.class);
    }

    private static List<StatusCause> causes(KubernetesClientException refused) {
        Status reply = refused.getStatus();
        return reply == null || reply.getDetails() == null
                ? List.of()
                : reply.getDetails().getCauses();
    }
}
