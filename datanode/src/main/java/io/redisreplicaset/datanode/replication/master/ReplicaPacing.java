package io.redisreplicaset.datanode.replication.master;

import java.util.HashMap;
import java.util.Map;

/// Decides how much one lagging replica set member may throttle writes on the master.
///
/// Above a threshold, writes are slowed so that the rest of the member's output buffer lasts for a given time. That
/// time grows whenever the member is disconnected at its limit, so that a full sync under heavy writes eventually
/// finishes instead of looping. If the last attempt fails too, the member causes no throttling until its entry expires.
public final class ReplicaPacing {
    /// Writes are throttled so that a lagging replica's remaining output buffer lasts this many seconds. Indexed by
    /// how often that replica has already been disconnected at its limit.
    private static final int[] BUFFER_SECONDS = {4, 32, 256};

    private static final long RECORD_NANOS = 600_000_000_000L;

    private record Drops(int count, long lastNanos) {
        boolean hasExpired(long nowNanos) {
            return nowNanos - lastNanos >= RECORD_NANOS;
        }
    }

    /// Recent disconnects at the output buffer limit, by node ID. Bounded: only replica set members have entries,
    /// and each addition removes the expired ones.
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

    /// Whether the replica is recovering from a disconnect at its output buffer limit and may still throttle writes.
    public boolean isRetrying(String nodeId, long nowNanos) {
        int count = drops(nodeId, nowNanos);
        return count > 0 && count < BUFFER_SECONDS.length;
    }

    public boolean isAnyRetrying(long nowNanos) {
        return !byNodeId.isEmpty() && byNodeId.keySet().stream().anyMatch(nodeId -> isRetrying(nodeId, nowNanos));
    }

    /// The master's write rate limit while this replica lags, or [FlowControl#UNPACED] if it has overflowed its
    /// output buffer too often to be waited for.
    ///
    /// @param spareBytes the output buffer space between the throttling threshold and the hard limit
    public long bytesPerSecond(String nodeId, long spareBytes, long nowNanos) {
        int count = drops(nodeId, nowNanos);
        return count < BUFFER_SECONDS.length ? Math.max(1, spareBytes / BUFFER_SECONDS[count]) : FlowControl.UNPACED;
    }

    private int drops(String nodeId, long nowNanos) {
        Drops drops = byNodeId.get(nodeId);
        return drops == null || drops.hasExpired(nowNanos) ? 0 : drops.count;
    }
}
