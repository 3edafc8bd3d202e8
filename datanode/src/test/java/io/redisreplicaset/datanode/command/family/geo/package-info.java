@NullMarked
package io.redisreplicaset.datanode.command.family.geo;

import org.jspecify.annotations.NullMarked;
