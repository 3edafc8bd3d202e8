/// Redis 7.0's multi-part AOF formats. This package only encodes and parses bytes, without files or a clock.
///
/// ```
///   appendonly.aof.manifest       lists the parts, in order
///   appendonly.aof.3.base.rdb     a point-in-time data set: an RDB, or commands (.base.aof)
///   appendonly.aof.7.incr.aof     the commands since then, and annotations: lines that begin with #
/// ```
///
/// | file | duty |
/// |---|---|
/// | [Manifest], [ManifestText] | the list of parts; its text format |
/// | `AofCommitSearch` | finds a commit record inside an incomplete command, which proves a corrupt length |
/// | [AofCommitRecord], [AofCommitWriter], `AofCommitReader` | commit records: replication offset and checksum |
/// | `WriteHeader`, [TornTailDetector] | the annotation before each write; distinguishes a torn tail from corruption |
/// | [CommandReader] | reads the commands of one part |
/// | [CommandWriter], `StreamRebuild` | write the data set as commands |
/// | [AofFormatException] | a corrupt part or manifest |
/// | `DeletedPendingIds` | a stream's pending entries whose messages were deleted |
@NullMarked
package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.NullMarked;
