@NullMarked
package io.redisreplicaset.datanode.command.spec;

import org.jspecify.annotations.NullMarked;
