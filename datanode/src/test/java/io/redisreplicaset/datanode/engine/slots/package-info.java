@NullMarked
package io.redisreplicaset.datanode.engine.slots;

import org.jspecify.annotations.NullMarked;
