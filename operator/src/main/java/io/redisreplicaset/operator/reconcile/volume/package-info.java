/// Reconciles a replica set's PVCs and VolumeSnapshots.
///
/// Start with [PvcReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.volume;

import org.jspecify.annotations.NullMarked;
