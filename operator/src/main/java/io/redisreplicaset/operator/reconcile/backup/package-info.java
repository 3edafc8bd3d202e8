/// Backups, their schedule, continuous archiving, and the restore from either.
///
/// Start with [BackupReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.backup;

import org.jspecify.annotations.NullMarked;
