/// Reconciles a replica set's PVCs and VolumeSnapshots.
///
/// | file | responsibility |
/// |---|---|
/// | [PvcReconciler] | the PVCs |
/// | `PvcRepairs` | which PVCs to re-create or delete, so that Pending pods can start |
/// | [VolumeExpansionReconciler] | expands volumes, and warns when one is nearly full |
/// | [SnapshotStore] | the VolumeSnapshot API |
/// | [MemberPvcs] | which PVC each member uses |
@NullMarked
package io.redisreplicaset.operator.reconcile.volume;

import org.jspecify.annotations.NullMarked;
