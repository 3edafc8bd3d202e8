/// Connections between servers: replication, heartbeats, Sentinel and MIGRATE.
@NullMarked
package io.redisreplicaset.datanode.transport.link;

import org.jspecify.annotations.NullMarked;
