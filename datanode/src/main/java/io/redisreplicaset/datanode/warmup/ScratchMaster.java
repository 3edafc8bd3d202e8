package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.transport.listener.LoopbackClient;
import java.io.IOException;

/// A throwaway master inside the process. It shares no data, settings or statistics with the real data node.
public interface ScratchMaster extends AutoCloseable {
    /// Connects as the real data node's clients do, with or without TLS.
    LoopbackClient connect() throws IOException;

    LoopbackClient connectPlaintext() throws IOException;

    /// Starts a snapshot that is written nowhere, unless one is running.
    void beginSnapshot();

    @Override
    void close();
}
