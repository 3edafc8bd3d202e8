/// Notifies clients of changes: Pub/Sub, WATCH, blocked keys, client-side caching.
@NullMarked
package io.redisreplicaset.datanode.command.notify;

import org.jspecify.annotations.NullMarked;
