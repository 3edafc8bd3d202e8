/// Set commands.
///
/// | file | responsibility |
/// |---|---|
/// | [SetCommands] | SADD, SREM, SISMEMBER and similar |
/// | `SetAlgebra` | SINTER, SUNION, SDIFF and their variants |
/// | `SetRandomCommands` | SPOP and SRANDMEMBER |
@NullMarked
package io.redisreplicaset.datanode.command.family.sets;

import org.jspecify.annotations.NullMarked;
