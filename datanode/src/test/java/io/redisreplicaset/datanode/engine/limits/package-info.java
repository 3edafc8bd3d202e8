@NullMarked
package io.redisreplicaset.datanode.engine.limits;

import org.jspecify.annotations.NullMarked;
