@NullMarked
package io.redisreplicaset.datanode.type.json.command;

import org.jspecify.annotations.NullMarked;
