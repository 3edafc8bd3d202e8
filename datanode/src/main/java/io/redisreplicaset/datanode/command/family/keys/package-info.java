/// Generic key commands: deletion, renaming, TTLs and scanning.
///
/// Start with [KeyCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.keys;

import org.jspecify.annotations.NullMarked;
