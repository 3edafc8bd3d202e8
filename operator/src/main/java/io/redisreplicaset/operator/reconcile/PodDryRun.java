package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/// Asks the API server whether it would take a pod in the place of another one.
final class PodDryRun {
    private PodDryRun() {}

    /// In the API server's words; empty where it would take it. No answer is a refusal too.
    ///
    /// @param outdated any of these may be the one that makes room
    static Optional<String> refusal(KubernetesClient client, Pod pod, List<Pod> outdated) {
        try {
            client.resource(PodIds.fitted(client, pod))
                    .dryRun()
                    .fieldValidation(FieldValidateable.Validation.STRICT)
                    .create();
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            // Both come after every other check, and may end with the pod that this one replaces.
            boolean lacksOnlyRoom = refused.getCode() == HttpURLConnection.HTTP_CONFLICT
                    || Optional.ofNullable(refused.getStatus())
                            .map(Status::getMessage)
                            .flatMap(ExceededQuota::in)
                            .filter(quota -> outdated.stream().allMatch(quota::hasRoomWithout))
                            .isPresent();
            return lacksOnlyRoom ? Optional.empty() : Optional.of(ChildObjects.words(refused));
        }
    }
}
