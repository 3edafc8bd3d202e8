@NullMarked
package io.redisreplicaset.datanode.command.family.bits;

import org.jspecify.annotations.NullMarked;
