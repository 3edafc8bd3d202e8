package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;

/// Lets a drain take as many nodes at a time as the spec allows, whichever role they have.
///
/// One budget over the whole set and not one a role: two budgets over one pod would make its eviction fail, and one
/// over the master alone would block every drain of its host.
///
/// `unhealthyPodEvictionPolicy` stays at `IfHealthyBudget`. No pod of a set without a master is ready, and
/// `AlwaysAllow` would let a drain evict all of them, with the only copies of the latest writes.
public final class DisruptionBudget {

    private DisruptionBudget() {}

    public static PodDisruptionBudget budget(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        return new PodDisruptionBudgetBuilder()
                .withMetadata(Metadata.owned(set, Names.disruptionBudget(name), Labels.ofSet(name))
                        .build())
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
