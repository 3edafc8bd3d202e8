/// The commands of a Sentinel port.
///
/// Start with [SentinelCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.sentinel;

import org.jspecify.annotations.NullMarked;
