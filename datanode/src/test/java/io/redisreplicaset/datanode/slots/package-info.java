@NullMarked
package io.redisreplicaset.datanode.slots;

import org.jspecify.annotations.NullMarked;
