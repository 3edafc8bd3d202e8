@NullMarked
package io.redisreplicaset.datanode.command.family.hyperloglog;

import org.jspecify.annotations.NullMarked;
