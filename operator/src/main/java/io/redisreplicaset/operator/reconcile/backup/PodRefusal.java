package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.Warnings;
import java.util.Optional;

/// Finds out why a Job's pod could not be created. The Job controller reports this only in a `FailedCreate` Event.
final class PodRefusal {
    private PodRefusal() {}

    /// @param resize what the user can do about a quota or a LimitRange
    static Optional<String> of(KubernetesClient client, Job job, String resize) {
        return Warnings.latest(Warnings.in(client, job.getMetadata().getNamespace())
                        .about(job)
                        .filter(event -> "FailedCreate".equals(event.getReason())))
                .map(Event::getMessage)
                .map(message -> Obstacle.of(message).messageForPod(resize));
    }
}
