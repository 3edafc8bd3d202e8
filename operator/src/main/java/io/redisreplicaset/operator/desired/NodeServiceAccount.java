package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;

/// Builds the pods' ServiceAccount. It has no permissions and its token is not mounted, since data nodes never call the
/// API server. It keeps the pods from inheriting the permissions of the namespace's default ServiceAccount.
public final class NodeServiceAccount {
    private NodeServiceAccount() {}

    public static ServiceAccount account(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        return new ServiceAccountBuilder()
                .withMetadata(Metadata.owned(set, Names.account(name)).build())
                .withAutomountServiceAccountToken(false)
                .build();
    }
}
