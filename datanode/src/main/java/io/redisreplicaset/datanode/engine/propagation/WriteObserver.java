package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.resp.Request;

/// Sees each write in the form in which it is propagated, while its request is still running.
public interface WriteObserver {
    /// @param command valid only during this call
    void onWrite(int database, Request command);

    void onWrite(int database, Rewrite command);

    /// The data has changed in a way that no command describes.
    void onUnreplicatedWrite();
}
