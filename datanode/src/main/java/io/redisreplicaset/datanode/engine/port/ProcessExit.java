package io.redisreplicaset.datanode.engine.port;

/// Lets the engine terminate the process.
public interface ProcessExit {
    /// Flushes connection output and exits with this code. No further event-loop iteration or engine task runs, because
    /// its changes would be missing from the saved data.
    void exit(int code);

    /// Ends the process at once. Any thread may call it.
    void halt(int code);
}
