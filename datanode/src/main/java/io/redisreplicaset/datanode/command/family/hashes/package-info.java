/// Hash commands.
///
/// Start with [HashCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.hashes;

import org.jspecify.annotations.NullMarked;
