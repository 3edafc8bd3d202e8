@NullMarked
package io.redisreplicaset.datanode.check;

import org.jspecify.annotations.NullMarked;
