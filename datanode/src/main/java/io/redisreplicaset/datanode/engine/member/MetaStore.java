package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.membership.NodeMeta;
import java.io.IOException;

/// Durable storage for `node.meta`, the file with this node's identity and election state.
public interface MetaStore {
    /// Writes the metadata and blocks until it would survive a power loss.
    ///
    /// @throws IOException the write may be lost, but the previous version is intact. The message is the disk error
    void write(NodeMeta meta) throws IOException;

    /// The size and free space of the store's file system.
    ///
    /// @param usableBytes the bytes available to this process
    record Space(long totalBytes, long usableBytes) {
        public static final Space UNKNOWN = new Space(0, 0);

        long usedPercent() {
            return totalBytes == 0 ? 0 : (long) (100.0 * (totalBytes - usableBytes) / totalBytes);
        }
    }

    /// Queries the file system's free space. May block on the disk.
    default Space space() {
        return Space.UNKNOWN;
    }
}
