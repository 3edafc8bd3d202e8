package io.redisreplicaset.datanode.warmup;

import java.util.concurrent.Future;

/// The work of the JIT warm-up, as [WarmUpScheduler] controls it.
public interface WarmUp {
    /// Starts the work, or resumes it where it was cancelled.
    ///
    /// @param cores the target for the CPU use of the whole process, which includes the JIT compilers
    Future<?> start(double cores);

    /// Whether the code that every request runs is compiled.
    boolean isPrimed();
}
