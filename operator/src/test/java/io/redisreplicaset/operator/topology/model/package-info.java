@NullMarked
package io.redisreplicaset.operator.topology.model;

import org.jspecify.annotations.NullMarked;
