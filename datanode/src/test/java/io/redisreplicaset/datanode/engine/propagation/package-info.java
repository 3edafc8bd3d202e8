@NullMarked
package io.redisreplicaset.datanode.engine.propagation;

import org.jspecify.annotations.NullMarked;
