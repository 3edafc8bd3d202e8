/// The ACL command.
///
/// Start with [AclCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.acl;

import org.jspecify.annotations.NullMarked;
