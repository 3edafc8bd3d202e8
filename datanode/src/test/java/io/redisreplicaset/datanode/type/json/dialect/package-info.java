@NullMarked
package io.redisreplicaset.datanode.type.json.dialect;

import org.jspecify.annotations.NullMarked;
