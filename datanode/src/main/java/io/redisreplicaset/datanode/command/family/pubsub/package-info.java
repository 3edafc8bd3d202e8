/// Pub/Sub commands.
///
/// | file | responsibility |
/// |---|---|
/// | [PubSubCommands] | SUBSCRIBE, PUBLISH and PUBSUB, and their shard channel variants |
@NullMarked
package io.redisreplicaset.datanode.command.family.pubsub;

import org.jspecify.annotations.NullMarked;
