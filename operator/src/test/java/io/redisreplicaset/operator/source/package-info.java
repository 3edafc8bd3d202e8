@NullMarked
package io.redisreplicaset.operator.source;

import org.jspecify.annotations.NullMarked;
