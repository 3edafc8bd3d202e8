/// A replica set's observed state, its desired state, and the planner that reconciles them. Pure values.
///
/// | subpackage | responsibility |
/// |---|---|
/// | `model` | A replica set's observed state, desired state and failover record |
/// | `plan` | Plans the actions that bring a replica set to its desired state |
@NullMarked
package io.redisreplicaset.operator.topology;

import org.jspecify.annotations.NullMarked;
