/// Stream commands.
///
/// Start with [StreamCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.streams;

import org.jspecify.annotations.NullMarked;
