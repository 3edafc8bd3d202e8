/// Argument parsing and logic that several command families share.
@NullMarked
package io.redisreplicaset.datanode.command.family.shared;

import org.jspecify.annotations.NullMarked;
