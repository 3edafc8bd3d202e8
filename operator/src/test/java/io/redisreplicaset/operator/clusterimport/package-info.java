@NullMarked
package io.redisreplicaset.operator.clusterimport;

import org.jspecify.annotations.NullMarked;
