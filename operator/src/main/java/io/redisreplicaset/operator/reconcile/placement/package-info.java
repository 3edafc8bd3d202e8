/// The placement of members on Kubernetes nodes.
///
/// | file | responsibility |
/// |---|---|
/// | [SetHosts] | the Kubernetes nodes of one set |
/// | [PlacementReconciler] | replaces members on lost Kubernetes nodes, and spreads co-located members |
/// | [PodMembers], `NodeConstraints` | where a member runs; where else it could run |
@NullMarked
package io.redisreplicaset.operator.reconcile.placement;

import org.jspecify.annotations.NullMarked;
