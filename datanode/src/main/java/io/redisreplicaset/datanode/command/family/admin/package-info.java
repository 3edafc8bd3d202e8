/// Server administration commands: INFO, CONFIG, saving, flushing and debugging.
///
/// Start with [AdminCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.admin;

import org.jspecify.annotations.NullMarked;
