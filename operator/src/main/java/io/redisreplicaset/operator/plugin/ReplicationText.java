package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.BacklogStatus;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.FullSyncStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// Formats the backlogs and full syncs of a replica set or shard for `kubectl rrs status`. Pure.
final class ReplicationText {
    private ReplicationText() {}

    static List<String> lines(RedisReplicaSetStatus status) {
        List<String> lines = new ArrayList<>();
        for (DataNodeStatus node : status.nodes()) {
            if (node.backlog() != null) {
                addBacklog(lines, node.name(), node.backlog());
            }
            FullSyncStatus sync = node.lastFullSync();
            if (sync != null) {
                lines.add(
                        "Last full sync of " + node.name() + ": at " + sync.at().truncatedTo(ChronoUnit.SECONDS)
                                + " from " + sync.from() + " (" + sync.reason() + ", attempt " + sync.attempts() + ")");
            }
        }
        return lines;
    }

    private static void addBacklog(List<String> lines, String node, BacklogStatus backlog) {
        if (backlog.reachSeconds() > 0) {
            lines.add("The backlog of " + node + " holds at least " + backlog.reachSeconds() + " s of writes");
        }
        if (!backlog.diskError().isEmpty()) {
            lines.add("The disk backlog of " + node + " fails: " + backlog.diskError());
        }
        if (!backlog.throttledBy().isEmpty()) {
            lines.add(node + " slows writes so that " + backlog.throttledBy() + " can keep up");
        }
    }
}
