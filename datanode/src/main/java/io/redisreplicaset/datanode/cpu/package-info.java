/// The CPU budget, which keeps background work from using up a container's CPU quota.
///
/// Once the quota of a period is used up, the kernel stops every thread until the period ends, usually for tens of
/// milliseconds. So background work pauses before that, and the main thread and the heartbeats never do.
///
/// | file | responsibility |
/// |---|---|
/// | [CpuBudget], [CpuLimit] | the limit in force, for every thread |
/// | [BackgroundWork] | each kind of work, and its share of the limit |
/// | [Pacer], `Allowance` | how long one kind of work must pause; pure |
/// | [CompilerPacer], [CompilerThreads] | pauses the JIT compilers, which cannot ask the budget themselves |
/// | [Overload] | when pacing the compilers does more harm than good |
/// | [ThrottleHistory], [CpuReport] | whether the limit is too low for the load, and what the data node reports |
@NullMarked
package io.redisreplicaset.datanode.cpu;

import org.jspecify.annotations.NullMarked;
