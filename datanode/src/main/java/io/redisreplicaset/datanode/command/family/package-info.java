/// Assembles all command families.
///
/// Start with [AllCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family;

import org.jspecify.annotations.NullMarked;
