/// Sorted set commands.
///
/// Start with [SortedSetCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.sortedsets;

import org.jspecify.annotations.NullMarked;
