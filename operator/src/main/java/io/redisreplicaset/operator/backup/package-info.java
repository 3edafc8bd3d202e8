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
/// | file | purpose |
/// |---|---|
/// | [BackupMachine], [BackupStep] | the state machine of one backup; the action that it returns |
/// | [JobOutcome], [TransferResult] | the state of a Job; the size and checksum that a successful Job reports |
/// | [BackupResult] | the final status in an annotation, so that a restored backup does not run again |
/// | [Schedule] | which scheduled backup is due |
/// | [Retention] | which backups to delete |
/// | [BackupHealth] | the `BackedUp` condition and the timestamps for alerts |
/// | [RestorePlan] | whether to restore a replica set, and from which file |
/// | [ShardedBackups] | which shards a backup includes, and when resharding waits for it |
/// | [ShardedRestore] | the `Restored` condition of a sharded set, and when its shards must not be combined |
@NullMarked
package io.redisreplicaset.operator.backup;

import org.jspecify.annotations.NullMarked;
