/// The placement of members on Kubernetes nodes.
///
/// Start with [PlacementReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.placement;

import org.jspecify.annotations.NullMarked;
