/// List commands.
///
/// Start with [ListCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.lists;

import org.jspecify.annotations.NullMarked;
