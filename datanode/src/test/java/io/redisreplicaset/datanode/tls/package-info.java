@NullMarked
package io.redisreplicaset.datanode.tls;

import org.jspecify.annotations.NullMarked;
