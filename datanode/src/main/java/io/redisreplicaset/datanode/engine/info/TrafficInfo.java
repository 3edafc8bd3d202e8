package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.stats.HotKeySession;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;

/// Reports [TrafficStats] in INFO, and expires its state on time.
public final class TrafficInfo implements InfoSource {
    private final TrafficStats traffic;
    private final ClusterState cluster;
    private final Clock clock;

    public TrafficInfo(TrafficStats traffic, ClusterState cluster, Clock clock) {
        this.traffic = traffic;
        this.cluster = cluster;
        this.clock = clock;
    }

    public static HotKeySession.ProcessCpu processCpu() {
        CpuTime time = CpuTime.now();
        return new HotKeySession.ProcessCpu(
                time.user().toMillis(), time.system().toMillis());
    }

    public void tick(long nowNanos) {
        traffic.expire(nowNanos);
        traffic.serve(cluster.served());
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("hotkeys")) {
            traffic.session(clock.nanos())
                    .ifPresent(session -> lines.add("hotkeys-tracking-active", session.isActive())
                            .add("hotkeys-cmd-cpu-time", session.overheadMillis()));
        } else if (section.equals("memory")) {
            lines.add("mem_traffic_stats", traffic.heapBytes());
        }
    }
}
