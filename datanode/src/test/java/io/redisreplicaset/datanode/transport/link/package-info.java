@NullMarked
package io.redisreplicaset.datanode.transport.link;

import org.jspecify.annotations.NullMarked;
