package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.ShardedSetRules;
import java.util.List;
import java.util.Optional;

/// Decides whether a missing shard may be created or adopted. A shard deletes the keys of slots that it does not
/// own, so it must never start on the data of an unrelated replica set.
public record ShardCreation(RedisShardedSet parent, int index) {

    /// Returns why the existing replica set with the shard's name cannot become the shard.
    public Optional<String> obstacle(RedisReplicaSet present) {
        String subject = "RedisReplicaSet " + ShardSets.name(parent, index);
        ShardSpec shard = present.getSpec().shard();
        if (present.hasOwnerReferenceFor(parent)) {
            return Optional.empty();
        }
        if (present.isMarkedForDeletion()) {
            return Optional.of(subject + " is being deleted");
        }
        boolean isCandidate = shard == null
                ? ShardSets.isAdopted(parent, index) && !hasStarted()
                : shard.equals(new ShardSpec(parent.getMetadata().getName(), index));
        if (!isCandidate || Ownership.hasController(present)) {
            return Optional.of(subject + " already exists and is not owned by this set");
        }
        return shard == null ? adoptionObstacle(present, subject) : Optional.empty();
    }

    /// Returns why a new replica set cannot start on these PVCs, which an earlier one of its name has left.
    public Optional<String> obstacle(List<PersistentVolumeClaim> retained) {
        String name = ShardSets.name(parent, index);
        if (ShardSets.isAdopted(parent, index)) {
            return hasStarted() || !retained.isEmpty()
                    ? Optional.empty()
                    : Optional.of("spec.adopt: wanted a RedisReplicaSet in this namespace, got " + name);
        }
        String owner = parent.getMetadata().getName();
        return retained.stream()
                .map(PersistentVolumeClaim::getMetadata)
                .filter(pvc -> !owner.equals(pvc.getLabels().get(Labels.SHARDED_SET)))
                .findFirst()
                .map(pvc -> "PVC " + pvc.getName() + " holds the data of an unsharded set " + name
                        + ". Delete that set's PVCs, or give this set another name");
    }

    private Optional<String> adoptionObstacle(RedisReplicaSet present, String subject) {
        List<Problem> differences = ShardedSetRules.adoptionProblems(parent, present);
        if (!differences.isEmpty()) {
            return Optional.of("spec.template must equal the spec of " + subject + ", so change one of them: "
                    + Problem.sentences(differences));
        }
        return ShardRollout.isSettled(present) && present.getStatus().phase() == Phase.RUNNING
                ? Optional.empty()
                : Optional.of(subject + " can be adopted only while it is Running and up to date");
    }

    private boolean hasStarted() {
        return parent.getStatus().term() > 0;
    }
}
