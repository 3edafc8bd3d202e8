@NullMarked
package io.redisreplicaset.datanode.command.family.connection;

import org.jspecify.annotations.NullMarked;
