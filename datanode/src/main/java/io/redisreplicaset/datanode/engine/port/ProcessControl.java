package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.command.NodeControl.SaveOnExit;

/// Shuts the process down, or reloads its data.
public interface ProcessControl {
    /// Begins a graceful shutdown; see [io.redisreplicaset.datanode.command.NodeControl#shutdown].
    void shutdown(SaveOnExit save, boolean withoutWaiting, boolean force);

    /// Begins a graceful shutdown with a save once the running script has ended; see [#isShutdownPending].
    void shutdownAfterScript();

    /// Cancels a pending shutdown, and returns whether one was cancelled.
    boolean abortShutdown();

    /// Terminates the process immediately, without saving or cleaning up.
    void crash();

    /// Exits immediately without saving. Used when SHUTDOWN NOSAVE interrupts a script that has changed data.
    /// Unlike `crash`, this is a normal exit.
    void abandon();

    /// Whether a graceful shutdown is in progress.
    boolean isShuttingDown();

    /// Whether a signal or [#shutdownAfterScript] has asked for a shutdown. A running script is then aborted.
    default boolean isShutdownPending() {
        return false;
    }

    /// DEBUG RELOAD; see [io.redisreplicaset.datanode.command.NodeControl#reload].
    void reload(boolean save, boolean flush, boolean merge);
}
