@NullMarked
package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.NullMarked;
