@NullMarked
package io.redisreplicaset.datanode.command.family.keys;

import org.jspecify.annotations.NullMarked;
