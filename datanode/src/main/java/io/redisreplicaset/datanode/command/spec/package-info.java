/// Command metadata: arity, flags, key positions, ACL categories and documentation.
///
/// | file | responsibility |
/// |---|---|
/// | [CommandSpec] | a command's metadata |
/// | [CommandGroup] | the groups of COMMAND DOCS |
/// | [CommandFlag], [KeySpec] | flags for the engine's checks; the positions of key arguments |
/// | [KeyUse] | how a command accesses a key |
/// | [CommandDocs], [Argument], `ArgumentParser` | COMMAND DOCS data; one argument; parses the argument notation |
/// | [ErrorReply] | an exception that becomes an error reply |
@NullMarked
package io.redisreplicaset.datanode.command.spec;

import org.jspecify.annotations.NullMarked;
