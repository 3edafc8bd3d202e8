@NullMarked
package io.redisreplicaset.datanode.type.json.path.regex;

import org.jspecify.annotations.NullMarked;
