@NullMarked
package io.redisreplicaset.datanode.transport.tls;

import org.jspecify.annotations.NullMarked;
