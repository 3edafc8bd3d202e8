/// Counters and figures that INFO, MEMORY, LATENCY, HOTKEYS and CLUSTER SLOT-STATS report.
@NullMarked
package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.NullMarked;
