/// Scripting and function commands.
///
/// Start with [ScriptCommands] and [FunctionCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.scripts;

import org.jspecify.annotations.NullMarked;
