package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;

/// Builds the PodDisruptionBudget, which limits concurrent evictions regardless of role.
///
/// There is one PDB per replica set, not one per role: a pod matched by two PDBs cannot be evicted, and a PDB for the
/// master alone would block every drain of its Kubernetes node.
///
/// `unhealthyPodEvictionPolicy` stays at `IfHealthyBudget`. Without a master no pod is ready, and `AlwaysAllow` would
/// let a drain evict all of them, including the only copies of the latest writes.
public final class DisruptionBudget {

    private DisruptionBudget() {}

    public static PodDisruptionBudget budget(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        return new PodDisruptionBudgetBuilder()
                .withMetadata(Metadata.owned(set, Names.disruptionBudget(name)).build())
                .withNewSpec()
                .withMaxUnavailable(
                        new IntOrString(set.getSpec().podDisruptionBudget().maxUnavailable()))
                .withNewSelector()
                .withMatchLabels(Labels.selector(name))
                .endSelector()
                .endSpec()
                .build();
    }
}
