package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.SetIntent;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// A dry run of the pod of a set with a `podTemplate`, so that an update deletes no node whose successor the API server
/// would refuse. Failovers go on whatever comes of it. Owned by the thread that reconciles the set.
final class PodTrial {
    /// The refusal may be a policy's, or for a PriorityClass that is made later.
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Cluster cluster;
    private String triedRevision = "";
    private Instant retryAt = Instant.MIN;
    private Optional<String> refusal = Optional.empty();

    PodTrial(Cluster cluster) {
        this.cluster = cluster;
    }

    void run(RedisReplicaSet set, String revision, Supplier<Pod> pod) {
        Instant now = cluster.steadyClock().instant();
        if (revision.equals(triedRevision) && (refusal.isEmpty() || now.isBefore(retryAt))) {
            return;
        }
        Optional<String> latest = set.getSpec().podTemplate() == null ? Optional.empty() : refusalOf(pod.get());
        latest.filter(_ -> !latest.equals(refusal))
                .ifPresent(why -> cluster.events().tell(SetReference.of(set), Reason.RECONCILE_FAILED, why));
        refusal = latest;
        triedRevision = revision;
        retryAt = now.plus(RETRY);
    }

    /// The intent, with its update held where the pod was refused.
    SetIntent heeded(SetIntent intent) {
        return refusal.map(why -> intent.with(intent.upkeep().withUpdateHeld(why)))
                .orElse(intent);
    }

    private Optional<String> refusalOf(Pod pod) {
        try {
            cluster.client()
                    .resource(pod)
                    .dryRun()
                    .fieldValidation(FieldValidateable.Validation.STRICT)
                    .create();
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            String why = ChildObjects.words(refused);
            // Both come after every other check, and end with the pod that this one replaces.
            boolean lacksOnlyRoom =
                    refused.getCode() == HttpURLConnection.HTTP_CONFLICT || why.contains("exceeded quota");
            return lacksOnlyRoom
                    ? Optional.empty()
                    : Optional.of("spec.podTemplate: wanted a pod that the API server takes, got: " + why);
        }
    }
}
