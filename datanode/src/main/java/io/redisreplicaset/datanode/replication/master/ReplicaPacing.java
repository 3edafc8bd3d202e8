package io.redisreplicaset.datanode.replication.master;

import java.util.HashMap;
import java.util.Map;

/// Decides how much the master slows down writes for a lagging replica.
///
/// Once the replica's output buffer passes a threshold, writes are limited so that the remaining space lasts for a set
/// time. Each overflow increases that time, so that a full sync under heavy load eventually succeeds. After three
/// overflows, the master stops slowing down for that replica for ten minutes.
public final class ReplicaPacing {
    /// The master slows writes so that a lagging replica's output buffer takes at least this many seconds to fill.
    /// Each time the buffer overflows anyway, the next value is used.
    private static final int[] BUFFER_SECONDS = {4, 32, 256};

    private static final long RECORD_NANOS = 600_000_000_000L;

    private record Drops(int count, long lastNanos) {
        boolean hasExpired(long nowNanos) {
            return nowNanos - lastNanos >= RECORD_NANOS;
        }
    }

    /// Each replica's recent output buffer overflows, by node ID. The map stays small, because external replicas
    /// are not tracked and expired entries are removed on each insert.
    private final Map<String, Drops> byNodeId = new HashMap<>();

    /// Records that the replica was disconnected at its output buffer limit.
    public void dropped(String nodeId, long nowNanos) {
        byNodeId.values().removeIf(drops -> drops.hasExpired(nowNanos));
        int count = drops(nodeId, nowNanos);
        if (count < BUFFER_SECONDS.length) {
            byNodeId.put(nodeId, new Drops(count + 1, nowNanos));
        }
    }

    public void caughtUp(String nodeId) {
        byNodeId.remove(nodeId);
    }

    /// Whether this replica recently overflowed its output buffer, and the master is still willing to slow down
    /// writes so that it can catch up.
    public boolean isRetrying(String nodeId, long nowNanos) {
        int count = drops(nodeId, nowNanos);
        return count > 0 && count < BUFFER_SECONDS.length;
    }

    public boolean isAnyRetrying(long nowNanos) {
        return !byNodeId.isEmpty() && byNodeId.keySet().stream().anyMatch(nodeId -> isRetrying(nodeId, nowNanos));
    }

    /// The write rate that the master allows while this replica lags. After repeated output buffer overflows, the
    /// master gives up on the replica, and this returns [FlowControl#UNPACED] (no limit).
    ///
    /// @param spareBytes the output buffer space that is left when throttling starts
    public long bytesPerSecond(String nodeId, long spareBytes, long nowNanos) {
        int count = drops(nodeId, nowNanos);
        return count < BUFFER_SECONDS.length ? Math.max(1, spareBytes / BUFFER_SECONDS[count]) : FlowControl.UNPACED;
    }

    private int drops(String nodeId, long nowNanos) {
        Drops drops = byNodeId.get(nodeId);
        return drops == null || drops.hasExpired(nowNanos) ? 0 : drops.count;
    }
}
