@NullMarked
package io.redisreplicaset.datanode.modules;

import org.jspecify.annotations.NullMarked;
