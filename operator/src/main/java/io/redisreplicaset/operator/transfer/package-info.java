/// The commands that save, restore and delete backups. They run in separate pods, so the operator process never handles
/// backup data or bucket credentials, and never loads this package's libraries.
///
/// ```
///   rrs transfer save      node ──SYNC──► SHA-256 ──► <path>, then <path>.sha256
///   rrs transfer restore   <path> ──► SHA-256 ──► a temporary file ──matches──► dump.rdb
///   rrs transfer remove    <path>.sha256, <path>, and partial uploads
/// ```
///
/// Each may be killed at any point. A file appears atomically, followed by its checksum; nothing is overwritten.
///
/// | file | duty |
/// |---|---|
/// | [TransferCommand], [StoreCommand], `StoreOptions` | the command line; its result; the store's options |
/// | [Store], `S3Store`, [DirectoryStore] | backup storage; in an S3 bucket; on a volume |
/// | `S3Settings`, `S3Credentials` | bucket connection settings; access keys or the pod's IAM role |
/// | `AwsClients`, `AwsFailure` | the SDK's clients with proxy, CA and retries; its errors as one line |
/// | `S3Download`, `SnapshotStream` | resumes a broken download; names the cause of a broken snapshot |
/// | `CountingStream`, [DamagedFileException] | reports a download's progress; a missing or corrupt file |
/// | [BackupLogin], [FirstConnection] | logs in to data nodes; retries while a new pod has no network |
/// | [BackupSource] | verifies that a data node has caught up, and streams its RDB |
/// | [ConsistentCut], `BackupManifest` | backs up all shards as of one instant; the list of their files |
/// | `CutShard`, `CutConnections` | one shard's part in that; its implementation with `REPLICASET CUT` |
/// | [CutMaster], [Parallel] | the master's half of that; runs a step on all shards at once |
/// | [BackupFiles] | saves and fetches RDB files with their checksums |
/// | [RestoreToDisk] | restores a backup to a new data node's disk |
@NullMarked
package io.redisreplicaset.operator.transfer;

import org.jspecify.annotations.NullMarked;
