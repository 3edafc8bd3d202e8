package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The server around a script that runs.
public interface ScriptHost {
    /// Runs a command for the script. What it answers, also an error, is written into `reply`.
    ///
    /// @throws ScriptFailure a script may not run it, or not now
    void call(Request request, RespWriter reply);

    /// The script answers with an error.
    ///
    /// @param isCounted it was counted where it happened
    void answersError(String text, boolean isCounted);

    /// Whether whoever runs the script may run a command.
    ///
    /// @throws ScriptFailure there is no such command
    boolean mayRun(Request request);

    /// Whether what the script changes from now on goes to replicas, and to the append-only file.
    void replicates(boolean toReplicas, boolean toFile);
}
