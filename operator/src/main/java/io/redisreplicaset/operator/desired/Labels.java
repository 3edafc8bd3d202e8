package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.ShardSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/// The labels of a replica set's objects. Services and the PDB select by `SET`, which never changes; Services also
/// select by `ROLE`, which a failover changes.
public final class Labels {
    public static final String SET = RedisReplicaSet.GROUP + "/set";
    public static final String NODE = RedisReplicaSet.GROUP + "/node";
    public static final String ROLE = RedisReplicaSet.GROUP + "/role";
    public static final String REVISION = RedisReplicaSet.GROUP + "/revision";

    /// Pod label that is `false` while neither the operator nor another data node can reach the pod.
    public static final String REACHABLE = RedisReplicaSet.GROUP + "/reachable";

    /// Label on a PVC that was replaced and is no longer used by its data node. The value is the reason.
    public static final String REPLACED = RedisReplicaSet.GROUP + "/replaced";

    /// Label with the name of a sharded set, on its own objects and on the sets, pods and PVCs of its shards.
    public static final String SHARDED_SET = RedisReplicaSet.GROUP + "/sharded-set";

    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    public static final String OPERATOR = "redisreplicaset-operator";

    private Labels() {}

    /// The labels common to all objects of a replica set.
    public static Map<String, String> ofSet(String set) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("app.kubernetes.io/name", "redisreplicaset");
        labels.put("app.kubernetes.io/instance", set);
        labels.put("app.kubernetes.io/component", "data-node");
        labels.put("app.kubernetes.io/part-of", "redisreplicaset");
        labels.put(MANAGED_BY, OPERATOR);
        labels.put(SET, set);
        return labels;
    }

    /// The labels of a data node's pod and PVC: the common ones plus the node name.
    public static Map<String, String> ofNode(String set, int ordinal) {
        Map<String, String> labels = ofSet(set);
        labels.put(NODE, Names.node(set, ordinal));
        return labels;
    }

    /// Selects all pods of a set.
    public static Map<String, String> selector(String set) {
        return Map.of(SET, set);
    }

    /// Selects the pods of a set that have this role.
    public static Map<String, String> selector(String set, NodeRole role) {
        Map<String, String> selector = new LinkedHashMap<>();
        selector.put(SET, set);
        selector.put(ROLE, role.word());
        return selector;
    }

    /// Selects the reachable pods of a replica set.
    public static Map<String, String> reachable(String set) {
        Map<String, String> selector = new LinkedHashMap<>(selector(set));
        selector.put(REACHABLE, "true");
        return selector;
    }

    /// Returns the label selector of the replica set's pods as a string, for `status.selector`.
    public static String selectorText(String set) {
        return SET + "=" + set;
    }

    /// The labels of the objects that a sharded set owns.
    public static Map<String, String> ofShardedSet(String shardedSet) {
        Map<String, String> labels = ofSet(shardedSet);
        labels.remove(SET);
        labels.put(SHARDED_SET, shardedSet);
        return labels;
    }

    /// The label that the pods and PVCs of all shards share. Empty for a replica set that is not a shard.
    static Map<String, String> ofShard(RedisReplicaSet set) {
        ShardSpec shard = set.getSpec().shard();
        return shard == null ? Map.of() : Map.of(SHARDED_SET, shard.of());
    }

    /// Returns a sharded set's `status.selector`. It selects one pod per shard, as an autoscaler expects.
    public static String mastersSelectorText(String shardedSet) {
        return SHARDED_SET + "=" + shardedSet + "," + ROLE + "=" + NodeRole.MASTER.word();
    }
}
