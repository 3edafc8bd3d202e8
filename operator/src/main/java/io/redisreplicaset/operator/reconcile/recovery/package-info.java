/// Adopts the pods, PVCs and Secrets of an earlier set.
///
/// | file | responsibility |
/// |---|---|
/// | [SetRecovery], [RecoveryStep] | restores a set's identity and adopts its pods; whether the reconcile continues |
/// | `RetainedVolumes`, `StoredData` | the data that a new set adopts; existing PVCs and pods, and their identity |
/// | `OrphanedSecrets` | the Secrets of an earlier set, and a new internal password for a restored one |
@NullMarked
package io.redisreplicaset.operator.reconcile.recovery;

import org.jspecify.annotations.NullMarked;
