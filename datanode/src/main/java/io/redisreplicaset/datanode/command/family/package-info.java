/// Assembles all command families.
///
/// | file | responsibility |
/// |---|---|
/// | [AllCommands] | builds a data node's command table, and the command list for ACL rules |
@NullMarked
package io.redisreplicaset.datanode.command.family;

import org.jspecify.annotations.NullMarked;
