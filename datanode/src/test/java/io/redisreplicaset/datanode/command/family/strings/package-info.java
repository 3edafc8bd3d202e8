@NullMarked
package io.redisreplicaset.datanode.command.family.strings;

import org.jspecify.annotations.NullMarked;
