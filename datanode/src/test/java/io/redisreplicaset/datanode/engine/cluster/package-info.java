@NullMarked
package io.redisreplicaset.datanode.engine.cluster;

import org.jspecify.annotations.NullMarked;
