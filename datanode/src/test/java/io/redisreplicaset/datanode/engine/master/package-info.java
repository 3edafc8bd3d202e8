@NullMarked
package io.redisreplicaset.datanode.engine.master;

import org.jspecify.annotations.NullMarked;
