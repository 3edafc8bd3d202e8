package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.membership.NodeMeta;
import java.io.IOException;

/// Where a member keeps what it must not forget.
public interface MetaStore {
    /// Returns when the meta is on disk, and will be found there after a power cut. Waits for the disk.
    ///
    /// @throws IOException it may not be there; what was there before still is. The message is the disk's reason
    void write(NodeMeta meta) throws IOException;

    /// The file system of the store.
    ///
    /// @param usableBytes what this process may still write
    record Space(long totalBytes, long usableBytes) {
        public static final Space UNKNOWN = new Space(0, 0);

        long usedPercent() {
            return totalBytes == 0 ? 0 : (long) (100.0 * (totalBytes - usableBytes) / totalBytes);
        }
    }

    /// Waits for the disk.
    default Space space() {
        return Space.UNKNOWN;
    }
}
