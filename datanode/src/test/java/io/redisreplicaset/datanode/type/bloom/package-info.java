@NullMarked
package io.redisreplicaset.datanode.type.bloom;

import org.jspecify.annotations.NullMarked;
