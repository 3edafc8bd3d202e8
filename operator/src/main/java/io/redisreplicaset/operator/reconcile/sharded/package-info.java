/// Runs sharded sets on Kubernetes. The `shardcoordinator` package decides; each shard is an ordinary replica set
/// with its own reconciler and failover.
///
/// Start with [ShardedSetReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.sharded;

import org.jspecify.annotations.NullMarked;
