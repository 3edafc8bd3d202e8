package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.resp.MapWriter;

/// How long this node's main thread has been busy, and how long its replication has been stalled, for status replies.
///
/// @param busyWith the kind of work, as the name of a [BusyClock.Work]; empty if the main thread is not busy
public record Activity(long busyMillis, String busyWith, long stalledMillis, String stallReason) {
    private static final String LONG_COMMAND = "a long command is running";

    /// Computes how long the node has been busy, and how long replication has been stalled. Thread-safe.
    ///
    /// @param link the replication link's state as last reported by the main thread
    public static Activity of(BusyClock clock, LinkReport link, long nowNanos) {
        long busyMillis = clock.busyMillis(nowNanos);
        String busyWith = busyMillis == 0 ? "" : clock.work().word();
        long absentMillis = clock.absentMillis(nowNanos);
        if (absentMillis == 0 || !link.isSynced()) {
            return new Activity(busyMillis, busyWith, link.stalledMillis(), link.stallReason());
        }
        // A long client command keeps this replica from reading its master's writes, so report replication as stalled.
        // A long command from the master does not count.
        return clock.appliesStream()
                ? new Activity(busyMillis, busyWith, 0, "")
                : new Activity(busyMillis, busyWith, link.stalledMillis() + absentMillis, LONG_COMMAND);
    }

    void write(MapWriter fields) {
        fields.integer("busyMs", busyMillis);
        fields.text("busyWith", busyWith);
        fields.integer("stalledMs", stalledMillis);
        fields.text("stallReason", stallReason);
    }
}
