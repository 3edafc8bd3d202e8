@NullMarked
package io.redisreplicaset.datanode.engine.info;

import org.jspecify.annotations.NullMarked;
