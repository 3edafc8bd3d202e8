package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.RestoreTestJob;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodSecurityIds;
import io.redisreplicaset.operator.restoretest.JobReader;
import io.redisreplicaset.operator.restoretest.JobState;
import io.redisreplicaset.operator.restoretest.Observation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Creates, reads and deletes the Jobs of one set's restore tests. It blocks, and uses no cache.
record RestoreTestJobs(OperatorEnvironment env, HasMetadata owner) {
    private static final String RESIZE = "change spec.backup.restoreTest.resources";

    /// Returns the PVCs of a replica set's members; empty if it has no persistence.
    List<PersistentVolumeClaim> pvcsOf(RedisReplicaSet set) {
        return set.getSpec().persistence().enabled()
                ? env.list(
                        owner,
                        PersistentVolumeClaim.class,
                        Labels.selector(set.getMetadata().getName()))
                : List.of();
    }

    /// Makes these the set's only Jobs, and returns their states.
    ///
    /// @param builder builds the Jobs by shard, and may call the API server
    Observation sync(Supplier<Map<Integer, Job>> builder) {
        try {
            Map<Integer, Job> wanted = builder.get();
            Map<String, Job> present = env.list(owner, Job.class, RestoreTestJob.selector(owner)).stream()
                    .filter(job -> job.hasOwnerReferenceFor(owner))
                    .collect(Collectors.toMap(RestoreTestJobs::name, Function.identity()));
            List<String> names =
                    wanted.values().stream().map(RestoreTestJobs::name).toList();
            // Deleting comes first, so that a quota for one Job suffices.
            present.values().stream().filter(job -> !names.contains(name(job))).forEach(this::delete);
            Map<Integer, JobState> states = new HashMap<>();
            wanted.forEach((shard, job) -> {
                Job existing = present.get(name(job));
                states.put(shard, existing == null ? create(job) : state(existing));
            });
            return new Observation.Jobs(states);
        } catch (KubernetesClientException refused) {
            return new Observation.Refused(Obstacle.of(refused).messageForPod(RESIZE));
        }
    }

    private static String name(Job job) {
        return job.getMetadata().getName();
    }

    private void delete(Job job) {
        env.client()
                .resource(job)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        env.metrics().wrote("job");
    }

    private JobState create(Job job) {
        env.writeUnlessConflict(
                "job",
                () -> env.client()
                        .resource(PodSecurityIds.fitted(env.client(), job))
                        .create());
        return new JobState.Running("");
    }

    /// A Job that the user deletes is created again under the same name, while its earlier pod may still exist.
    private JobState state(Job job) {
        List<Pod> pods = env.list(owner, Pod.class, Map.of(BackupJobs.JOB_LABEL, name(job))).stream()
                .filter(pod -> pod.hasOwnerReferenceFor(job))
                .toList();
        Optional<String> refusal = pods.isEmpty() ? PodRefusal.of(env.client(), job, RESIZE) : Optional.empty();
        return new JobReader(job, pods, refusal).state();
    }
}
