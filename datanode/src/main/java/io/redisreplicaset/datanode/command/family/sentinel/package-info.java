/// The commands of a Sentinel port.
///
/// | file | responsibility |
/// |---|---|
/// | [SentinelCommands] | SENTINEL, and Sentinel's INFO, ROLE, PUBLISH and SHUTDOWN; reuses the other commands |
@NullMarked
package io.redisreplicaset.datanode.command.family.sentinel;

import org.jspecify.annotations.NullMarked;
