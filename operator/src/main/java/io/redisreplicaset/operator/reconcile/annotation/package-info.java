/// The commands that users give by annotation.
///
/// | file | responsibility |
/// |---|---|
/// | [SourceReconciler] | the Secrets and annotations of `spec.source` |
/// | [SnapshotCommand] | the VolumeSnapshot request annotation |
/// | [AnnotationCommands], `SwitchoverCommand` | one-shot command annotations; the switchover annotation |
@NullMarked
package io.redisreplicaset.operator.reconcile.annotation;

import org.jspecify.annotations.NullMarked;
