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
/// Start with [TransferCommand]. [Store] is the contract of a directory, a bucket or an Azure container.
@NullMarked
package io.redisreplicaset.operator.transfer;

import org.jspecify.annotations.NullMarked;
