/// Operations on one socket, on any event loop.
@NullMarked
package io.redisreplicaset.datanode.transport.socket;

import org.jspecify.annotations.NullMarked;
