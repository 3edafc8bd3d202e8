@NullMarked
package io.redisreplicaset.datanode.transport.client;

import org.jspecify.annotations.NullMarked;
