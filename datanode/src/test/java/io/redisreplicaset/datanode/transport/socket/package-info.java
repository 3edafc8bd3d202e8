@NullMarked
package io.redisreplicaset.datanode.transport.socket;

import org.jspecify.annotations.NullMarked;
