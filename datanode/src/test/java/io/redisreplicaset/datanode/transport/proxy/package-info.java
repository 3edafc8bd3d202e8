@NullMarked
package io.redisreplicaset.datanode.transport.proxy;

import org.jspecify.annotations.NullMarked;
