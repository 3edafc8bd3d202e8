@NullMarked
package io.redisreplicaset.datanode.engine.replica;

import org.jspecify.annotations.NullMarked;
