package io.redisreplicaset.datanode.command.stats;

/// How the main thread has spent its time, for the `eventloop_*` fields of INFO. Waiting for work does not count.
public final class EventLoopStats {
    public long iterations;
    public long totalNanos;
    public long commandNanos;
    public long aofNanos;

    /// The time spent in the periodic tasks that run `hz` times a second.
    public long tickNanos;

    public long maxIterationNanos;
    public long maxIterationCommands;
    private long commandsBefore;

    /// Records the duration and command count of one event-loop iteration.
    ///
    /// @param commandsProcessed the current value of [NodeStats#commandsProcessed]
    public void iterationEnded(long nanos, long commandsProcessed) {
        iterations++;
        totalNanos += nanos;
        maxIterationNanos = Math.max(maxIterationNanos, nanos);
        maxIterationCommands = Math.max(maxIterationCommands, commandsProcessed - commandsBefore);
        commandsBefore = commandsProcessed;
    }
}
