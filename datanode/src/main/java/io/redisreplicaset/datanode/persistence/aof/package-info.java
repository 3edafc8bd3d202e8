/// Redis 7.0's multi-part AOF formats. This package only encodes and parses bytes, without files or a clock.
///
/// ```
///   appendonly.aof.manifest       lists the parts, in order
///   appendonly.aof.3.base.rdb     a point-in-time data set: an RDB, or commands (.base.aof)
///   appendonly.aof.7.incr.aof     the commands since then, and annotations: lines that begin with #
/// ```
///
/// Start with [Manifest], [CommandReader] and [CommandWriter].
@NullMarked
package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.NullMarked;
