@NullMarked
package io.redisreplicaset.datanode.server.files;

import org.jspecify.annotations.NullMarked;
