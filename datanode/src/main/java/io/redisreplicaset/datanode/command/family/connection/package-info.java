/// Connection commands: authentication, database selection, protocol version and CLIENT.
///
/// Start with [ConnectionCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.connection;

import org.jspecify.annotations.NullMarked;
