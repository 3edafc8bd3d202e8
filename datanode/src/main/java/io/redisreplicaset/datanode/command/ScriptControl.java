package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptCache;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs scripts and functions, and holds the script cache.
public interface ScriptControl {
    /// The currently running script or function.
    ///
    /// @param request the client request that started it
    record Running(ScriptCode code, Request request, long millis) {}

    ScriptCache cache();

    /// Compiles a script from its source.
    ///
    /// @throws ErrorReply if the source is not a valid script
    Script read(byte[] source);

    /// The error for a script or library that has just failed to load, possibly for lack of memory.
    ErrorReply errorOf(ScriptFailure refused);

    /// Runs a script or function and replies with its result. Under a read-only command it may not write.
    ///
    /// @throws ErrorReply if it is not allowed to run, or fails
    void run(Invocation in, ScriptCode code, List<byte[]> keys, List<byte[]> arguments);

    /// DEBUG SET-DISABLE-DENY-SCRIPTS: lets scripts call DEBUG and CLIENT LIST, which are normally denied.
    void allowDebug(boolean enabled);

    /// Null if no script or function is running.
    @Nullable
    Running running();

    /// Whether a script has been running for so long that most commands from other clients get a -BUSY error.
    boolean isBusy();

    /// Whether a long-running script has already written data. Those writes enter the replication stream only when
    /// the script ends. Until then, nothing else may change this node's replication position.
    boolean isBusyChanging();

    /// The -BUSY error for commands that are not allowed while a script runs.
    ErrorReply busy();

    /// SCRIPT KILL, which kills only scripts, and FUNCTION KILL, which kills only functions.
    ///
    /// @throws ErrorReply if nothing killable of that kind is running
    void kill(boolean isFunction);

    /// Aborts the running script and shuts down cleanly, as on SIGTERM. A clean shutdown lets a replica set member
    /// prove after its restart that it has lost no acknowledged write.
    ///
    /// @return false if the script was replicated from the master. Such a script cannot be aborted, so nothing
    ///     happens
    boolean abortThenShutDown();

    /// Aborts the running script for SHUTDOWN NOSAVE. If the script has already written data, the process exits at
    /// once, so that no client sees its partial changes.
    void endForShutdown();
}
