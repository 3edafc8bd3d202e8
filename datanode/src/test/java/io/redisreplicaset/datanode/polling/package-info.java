@NullMarked
package io.redisreplicaset.datanode.polling;

import org.jspecify.annotations.NullMarked;
