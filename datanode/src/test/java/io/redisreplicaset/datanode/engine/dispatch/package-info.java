@NullMarked
package io.redisreplicaset.datanode.engine.dispatch;

import org.jspecify.annotations.NullMarked;
