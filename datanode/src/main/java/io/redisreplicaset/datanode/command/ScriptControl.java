package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptCache;
import io.redisreplicaset.datanode.script.ScriptCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs scripts and functions, and holds the script cache.
public interface ScriptControl {
    /// The currently running script or function.
    ///
    /// @param request the client request that started it
    record Running(ScriptCode code, Request request, long millis) {}

    ScriptCache cache();

    /// @throws ErrorReply if the source is not a valid script
    Script read(byte[] source);

    /// Runs a script or function and replies with its result. Under a read-only command it may not write.
    ///
    /// @throws ErrorReply if it is not allowed to run, or fails
    void run(Invocation in, ScriptCode code, List<byte[]> keys, List<byte[]> arguments);

    /// DEBUG SET-DISABLE-DENY-SCRIPTS: lets scripts call DEBUG and CLIENT LIST, which are normally denied.
    void allowDebug(boolean wanted);

    /// Null if no script or function is running.
    @Nullable
    Running running();

    /// Whether a script has run long enough that other clients get replies meanwhile, mostly -BUSY.
    boolean isBusy();

    /// Whether a long-running script has already written data. Its writes are not in the replication stream yet, so
    /// the node's replication position must not change until the script ends.
    boolean isBusyChanging();

    /// The -BUSY error for commands that are not allowed while a script runs.
    ErrorReply busy();

    /// SCRIPT KILL, which kills only scripts, and FUNCTION KILL, which kills only functions.
    ///
    /// @throws ErrorReply if nothing killable of that kind is running
    void kill(boolean isFunction);

    /// Aborts the running script as SIGTERM does, then shuts down cleanly. After a clean shutdown, a replica set
    /// member can prove that it still has every write that it acknowledged.
    ///
    /// @return false, with no effect, for a script from the replication stream, which cannot be aborted
    boolean abortThenShutDown();

    /// SHUTDOWN NOSAVE: aborts the script. If it has already written, exits at once so that no partial changes are
    /// seen.
    void endForShutdown();
}
