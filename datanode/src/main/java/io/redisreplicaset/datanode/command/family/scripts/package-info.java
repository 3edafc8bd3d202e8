/// Scripting and function commands.
///
/// | file | responsibility |
/// |---|---|
/// | [ScriptCommands] | EVAL, EVALSHA and SCRIPT |
/// | [FunctionCommands], `FunctionList` | FCALL and FUNCTION; the replies of FUNCTION LIST and FUNCTION STATS |
@NullMarked
package io.redisreplicaset.datanode.command.family.scripts;

import org.jspecify.annotations.NullMarked;
