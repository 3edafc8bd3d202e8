@NullMarked
package io.redisreplicaset.datanode.command.notify;

import org.jspecify.annotations.NullMarked;
