/// The INFO command's report.
///
/// | file | responsibility |
/// |---|---|
/// | [InfoReport], [MemoryInfoSection], [ClientsInfoSection] | INFO; its memory section; its clients section |
/// | `InstantaneousMetrics`, `CpuTime`, [EventLoopTimer] | rates, CPU time and the longest iteration, for INFO |
@NullMarked
package io.redisreplicaset.datanode.engine.info;

import org.jspecify.annotations.NullMarked;
