@NullMarked
package io.redisreplicaset.operator.shardcoordinator;

import org.jspecify.annotations.NullMarked;
