@NullMarked
package io.redisreplicaset.datanode.engine.source;

import org.jspecify.annotations.NullMarked;
