/// A replica set's observed state, desired state and failover record.
///
/// Start with [ClusterView].
@NullMarked
package io.redisreplicaset.operator.topology.model;

import org.jspecify.annotations.NullMarked;
