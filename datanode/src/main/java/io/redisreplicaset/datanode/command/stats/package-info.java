/// Counters and figures that INFO, MEMORY and LATENCY report.
///
/// | file | responsibility |
/// |---|---|
/// | [NodeStats], [CommandStats], [ErrorCounts] | counters per server; per command; per error code |
/// | [EventLoopStats] | the main thread's iterations and their durations |
/// | [RuntimeChanges] | the names of settings and users that clients have changed on this data node only |
/// | [LatencyHistogram] | the latency distribution of a command |
/// | [MemoryUsage] | memory usage by purpose |
@NullMarked
package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.NullMarked;
