@NullMarked
package io.redisreplicaset.datanode.engine.clients;

import org.jspecify.annotations.NullMarked;
