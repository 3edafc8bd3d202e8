/// Clients that wait, time out, or are handed off to the next master.
///
/// Start with [WaitingClients] and [ClientHandoff].
@NullMarked
package io.redisreplicaset.datanode.engine.clients;

import org.jspecify.annotations.NullMarked;
