/// Sentinel mode, and the Sentinel port of a replica set member.
///
/// Start with [SentinelService] and [SentinelPort].
@NullMarked
package io.redisreplicaset.datanode.server.sentinel;

import org.jspecify.annotations.NullMarked;
