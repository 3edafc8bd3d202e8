@NullMarked
package io.redisreplicaset.datanode.type.json.path;

import org.jspecify.annotations.NullMarked;
