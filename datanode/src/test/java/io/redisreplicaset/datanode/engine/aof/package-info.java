@NullMarked
package io.redisreplicaset.datanode.engine.aof;

import org.jspecify.annotations.NullMarked;
