/// Interfaces and values through which the engine sees the rest of the server.
///
/// Start with [Environment] and [EnginePorts].
@NullMarked
package io.redisreplicaset.datanode.engine.port;

import org.jspecify.annotations.NullMarked;
