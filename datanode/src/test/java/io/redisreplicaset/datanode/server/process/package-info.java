@NullMarked
package io.redisreplicaset.datanode.server.process;

import org.jspecify.annotations.NullMarked;
