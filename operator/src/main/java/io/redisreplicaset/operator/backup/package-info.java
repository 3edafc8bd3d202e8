/// Pure decision logic for backups and restores. `reconcile` executes the decisions, and `transfer` copies the data.
///
/// ```
///   Schedule, or a user ────► Pending ──► Running ──► Completed ──┐ Retention
///                               ▲  │        │  │                  ├───────────► Expiring ──► deleted
///                               └──┼────────┘  └────► Failed ─────┘
///                            retry └──────────────────► ▲
/// ```
///
/// An attempt is written to the status before its Job is created, and the Job and the file are named after it. The
/// operator can therefore crash at any step, and two operators create the same Job.
///
/// Start with [BackupMachine].
@NullMarked
package io.redisreplicaset.operator.backup;

import org.jspecify.annotations.NullMarked;
