@NullMarked
package io.redisreplicaset.datanode.type;

import org.jspecify.annotations.NullMarked;
