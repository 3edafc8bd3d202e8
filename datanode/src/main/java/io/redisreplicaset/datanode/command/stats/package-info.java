/// Counters and figures that INFO, MEMORY and LATENCY report.
@NullMarked
package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.NullMarked;
