/// The programs that move a backup. They run in pods of their own, so the operator's process never holds a backup's
/// bytes or a bucket's keys, and never loads this package's libraries.
///
/// ```
///   rrs transfer save      node ──SYNC──► SHA-256 ──► <path>, then <path>.sha256
///   rrs transfer restore   <path> ──► SHA-256 ──► a temporary file ──matches──► dump.rdb
///   rrs transfer remove    <path>.sha256, <path>, and what was half written
/// ```
///
/// Each may be killed at any point. A file appears whole or not at all, its checksum after it; nothing is overwritten.
///
/// | file | duty |
/// |---|---|
/// | [TransferCommand], `StoreOptions` | the command line; which store it means |
/// | `Store`, `S3Store`, `FolderStore` | where backups are kept; in a bucket; on a volume |
/// | `S3Settings`, `S3Credentials` | how to reach a bucket; access keys or the pod's IAM role |
/// | `AwsClients`, `AwsFailure` | the SDK's clients with proxy, CA and retries; its errors as one line |
/// | `FirstConnection` | retries while a new pod has no network |
/// | `SnapshotSource` | a node that is proved to be in sync, and its snapshot |
/// | `Archive` | a snapshot with its checksum, into a store and out of it |
/// | `Seeding` | puts a backup on a new node's disk |
@NullMarked
package io.redisreplicaset.operator.transfer;

import org.jspecify.annotations.NullMarked;
