/// Pub/Sub commands.
///
/// Start with [PubSubCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.pubsub;

import org.jspecify.annotations.NullMarked;
