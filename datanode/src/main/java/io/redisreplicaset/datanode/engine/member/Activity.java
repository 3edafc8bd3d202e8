package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.resp.MapWriter;

/// The status fields that keep changing while the main thread is busy.
///
/// @param busyWith the name of a [BusyClock.Work]; empty if the main thread is not busy
public record Activity(long busyMillis, String busyWith, long stalledMillis, String stallReason) {
    private static final String LONG_COMMAND = "a long command is running";

    /// Computes the current values. Thread-safe.
    ///
    /// @param link the replication link's state as last reported by the main thread
    public static Activity of(BusyClock clock, LinkReport link, long nowNanos) {
        long busyMillis = clock.busyMillis(nowNanos);
        String busyWith = busyMillis == 0 ? "" : clock.work().word();
        long absentMillis = clock.absentMillis(nowNanos);
        if (absentMillis == 0 || !link.isSynced()) {
            return new Activity(busyMillis, busyWith, link.stalledMillis(), link.stallReason());
        }
        // The busy main thread is not reading the replication link, so report a stall, unless it is busy with a
        // replicated command.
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
