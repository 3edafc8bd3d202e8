/// A connected client and its state: transaction, subscriptions, watched keys, blocking.
///
/// Start with [Client] and [Connection].
@NullMarked
package io.redisreplicaset.datanode.command.client;

import org.jspecify.annotations.NullMarked;
