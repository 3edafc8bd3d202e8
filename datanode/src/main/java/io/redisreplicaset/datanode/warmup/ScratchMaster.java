package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.transport.client.LoopbackClient;
import java.io.IOException;

/// A throwaway master inside the process. It shares no data, settings or statistics with the real data node.
public interface ScratchMaster extends AutoCloseable {
    LoopbackClient connect() throws IOException;

    @Override
    void close();
}
