@NullMarked
package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.NullMarked;
