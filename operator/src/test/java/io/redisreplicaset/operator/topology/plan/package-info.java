@NullMarked
package io.redisreplicaset.operator.topology.plan;

import org.jspecify.annotations.NullMarked;
