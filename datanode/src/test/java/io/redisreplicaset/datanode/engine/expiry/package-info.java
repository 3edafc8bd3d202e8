@NullMarked
package io.redisreplicaset.datanode.engine.expiry;

import org.jspecify.annotations.NullMarked;
