package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The interface through which a running script accesses the server.
public interface ScriptHost {
    /// Runs a command for the script and writes its result or error to `reply`.
    ///
    /// @throws ScriptFailure if the command is not allowed from scripts, or not in the current state
    void call(Request request, RespWriter reply);

    /// Reports that the script returns an error reply.
    ///
    /// @param isCounted whether the error statistics already include it
    void answersError(String text, boolean isCounted);

    /// Whether the ACL of the script's caller permits the command.
    ///
    /// @throws ScriptFailure if the command does not exist
    boolean mayRun(Request request);

    /// Sets whether the script's subsequent writes are propagated to replicas and to the AOF.
    void replicates(boolean toReplicas, boolean toFile);

    /// The value of `os.clock()`: monotonic seconds since the server started; 0 for a host without a clock.
    default double clockSeconds() {
        return 0;
    }
}
