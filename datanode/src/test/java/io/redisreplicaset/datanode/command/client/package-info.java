@NullMarked
package io.redisreplicaset.datanode.command.client;

import org.jspecify.annotations.NullMarked;
