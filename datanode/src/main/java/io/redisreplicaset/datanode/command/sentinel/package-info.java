/// The commands of a Sentinel's port.
///
/// | file | duty |
/// |---|---|
/// | [SentinelCommands] | SENTINEL, and what INFO, ROLE, PUBLISH and SHUTDOWN mean there; the others are the node's |
@NullMarked
package io.redisreplicaset.datanode.command.sentinel;

import org.jspecify.annotations.NullMarked;
