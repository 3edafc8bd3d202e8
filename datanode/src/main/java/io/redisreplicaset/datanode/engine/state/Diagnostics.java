package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.CommandLogs;
import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.command.stats.TrafficStats;

/// The counters, logs and timers that INFO, SLOWLOG, LATENCY and the metrics report.
public record Diagnostics(
        NodeStats stats,
        CommandLogs commandLogs,
        LatencyMonitor latency,
        TrafficStats traffic,
        BusyClock busy,
        RuntimeChanges runtimeChanges,
        NodeIdentity identity,
        CpuState cpu) {}
