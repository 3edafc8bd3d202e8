@NullMarked
package io.redisreplicaset.datanode.command.family.admin;

import org.jspecify.annotations.NullMarked;
