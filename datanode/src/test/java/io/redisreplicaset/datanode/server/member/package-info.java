@NullMarked
package io.redisreplicaset.datanode.server.member;

import org.jspecify.annotations.NullMarked;
