/// Plans the actions that bring a replica set to its desired state.
///
/// Start with [TopologyPlanner].
@NullMarked
package io.redisreplicaset.operator.topology.plan;

import org.jspecify.annotations.NullMarked;
