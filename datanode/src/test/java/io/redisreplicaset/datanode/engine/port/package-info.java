@NullMarked
package io.redisreplicaset.datanode.engine.port;

import org.jspecify.annotations.NullMarked;
