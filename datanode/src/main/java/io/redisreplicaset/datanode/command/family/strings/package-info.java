/// String commands: SET, GET and in-place edits.
///
/// Start with [StringCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.strings;

import org.jspecify.annotations.NullMarked;
