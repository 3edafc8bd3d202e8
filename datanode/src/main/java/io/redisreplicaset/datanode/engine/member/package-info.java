/// This data node's membership in a replica set. [io.redisreplicaset.datanode.membership] makes the decisions, and this
/// package executes them.
///
/// Start with [ReplicaSetMember].
@NullMarked
package io.redisreplicaset.datanode.engine.member;

import org.jspecify.annotations.NullMarked;
