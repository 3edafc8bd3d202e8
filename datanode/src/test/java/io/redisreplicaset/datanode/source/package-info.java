@NullMarked
package io.redisreplicaset.datanode.source;

import org.jspecify.annotations.NullMarked;
