/// Placement of a replica set on Kubernetes nodes: which members to replace, whether the set would survive the loss of
/// a node or zone, and which member to move. Nothing here affects eligibility in elections.
///
/// Start with [LostMembers], [Rebalancer] and [MasterSpread].
@NullMarked
package io.redisreplicaset.operator.placement;

import org.jspecify.annotations.NullMarked;
