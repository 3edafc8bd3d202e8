/// Backups, their schedule, continuous archiving, and the restore from either.
///
/// | file | responsibility |
/// |---|---|
/// | [BackupReconciler], [Backups] | reconciles one backup; the backup cache |
/// | `BackupEventSource` | the informer behind that cache, which can wait for its CRD |
/// | [BackupScheduleReconciler], [RestoreReconciler] | backup schedule and retention; bootstrap from a backup |
/// | [ArchiveReconciler], `ArchiverPods` | the status of a set's archive; its archiver's pod |
/// | `BackgroundPoll`, `PodPolls` | a poll off the reconcile thread; the HTTP request to an archiver or a restore |
@NullMarked
package io.redisreplicaset.operator.reconcile.backup;

import org.jspecify.annotations.NullMarked;
