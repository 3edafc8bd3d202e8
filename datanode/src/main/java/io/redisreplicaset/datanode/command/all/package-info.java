/// All families of commands together.
///
/// | file | duty |
/// |---|---|
/// | [AllCommands] | the table of a node, and what ACL rules know of it |
@NullMarked
package io.redisreplicaset.datanode.command.all;

import org.jspecify.annotations.NullMarked;
