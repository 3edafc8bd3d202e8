package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// The chunks that hold a request's changes for replicas and the AOF, for commands that make any number of changes.
public interface ChangeBuffer {
    /// Whether the data set may grow by `dataBytes` while `changeBytes` more are buffered.
    boolean hasSpace(long dataBytes, long changeBytes);

    /// Buffers the running command's [Changes#replacements].
    void gather(Invocation in);

    /// Whether neither memory nor disk had space for the last changes.
    boolean isOverdrawn();

    /// Logs and counts that a command handles fewer entries than it was asked to.
    ///
    /// @throws ErrorReply `cause`, in a script or transaction, whose later commands may rely on the full result
    void stopEarly(Invocation in, ErrorReply cause);
}
