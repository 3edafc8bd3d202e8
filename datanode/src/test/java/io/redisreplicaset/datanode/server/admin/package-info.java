@NullMarked
package io.redisreplicaset.datanode.server.admin;

import org.jspecify.annotations.NullMarked;
