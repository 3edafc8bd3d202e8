/// Backups, their schedule, and the restore from one.
///
/// | file | responsibility |
/// |---|---|
/// | [BackupReconciler], [Backups] | reconciles one backup; the backup cache |
/// | `BackupEventSource` | the informer behind that cache, which can wait for its CRD |
/// | [BackupScheduleReconciler], [RestoreReconciler] | backup schedule and retention; bootstrap from a backup |
@NullMarked
package io.redisreplicaset.operator.reconcile.backup;

import org.jspecify.annotations.NullMarked;
