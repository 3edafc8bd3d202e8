@NullMarked
package io.redisreplicaset.datanode.type.json.text;

import org.jspecify.annotations.NullMarked;
