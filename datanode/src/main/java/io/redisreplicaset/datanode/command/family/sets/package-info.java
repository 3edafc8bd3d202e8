/// Set commands.
///
/// Start with [SetCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.sets;

import org.jspecify.annotations.NullMarked;
