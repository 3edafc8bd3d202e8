/// Backups and restores, as decisions. Pure: `reconcile` carries them out, and `transfer` moves the bytes.
///
/// ```
///   Schedule, or a person ──► Pending ──► Running ──► Completed ──┐ Retention
///                               ▲  │        │  │                  ├───────────► Expiring ──► gone
///                               └──┼────────┘  └────► Failed ─────┘
///                  another attempt └──────────────────► ▲
/// ```
///
/// An attempt is written into the status before its Job is made, and Job and file are named after it. So any step may
/// be an operator's last, and two operators make the same Job.
///
/// | file | duty |
/// |---|---|
/// | [BackupMachine], [BackupStep] | what comes next for one backup; that decision |
/// | [JobOutcome], [Receipt] | what became of a Job; what a good one reports |
/// | [BackupResult] | the final status in an annotation, so that a restored backup does not run again |
/// | [Schedule] | which backup of a set is due |
/// | [Retention] | which ones go |
/// | [BackupHealth] | the condition `BackedUp`, and the figures for alerts |
/// | [RestorePlan] | whether a set is restored, and from which file |
@NullMarked
package io.redisreplicaset.operator.backup;

import org.jspecify.annotations.NullMarked;
