/// Command metadata: arity, flags, key positions, ACL categories and documentation.
///
/// Start with [CommandSpec].
@NullMarked
package io.redisreplicaset.datanode.command.spec;

import org.jspecify.annotations.NullMarked;
