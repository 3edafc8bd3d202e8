/// Configuration: the supported `redis.conf` directives with their types, bounds, defaults and current values.
///
/// This package does no I/O. Callers read the file and act on changed values.
/// [io.redisreplicaset.datanode.config.Directives] is the single table behind `CONFIG GET`, `CONFIG SET`, the command
/// line and the file.
///
/// Start with [Directives] and [Settings].
@NullMarked
package io.redisreplicaset.datanode.config;

import org.jspecify.annotations.NullMarked;
