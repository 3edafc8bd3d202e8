package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Detects a replication cycle without a master, in which every link is up but no write ever arrives.
///
/// Only a node that already has replicas when its link comes up can complete a cycle. Such a node sends a probe
/// upstream, each replica forwards it, and a node that receives its own probe disconnects from its upstream. The probe
/// is a suffix of an ACK, `PROBE <run id>:<hops>`. Redis ignores it, so a cycle through a redis-server is not detected.
final class CycleProbes {
    /// A probe is dropped after this many hops. Otherwise it could circle forever in a replication loop that does
    /// not include its sender.
    private static final int MAX_LINKS = 64;

    private static final Pattern PROBE = Pattern.compile("([0-9a-f]{40}):(\\d{1,2})");

    private final String runId;
    private final ReplicaRegistry roster;
    private final UpstreamFollower follower;
    private boolean linkWasUp;

    CycleProbes(String runId, ReplicaRegistry roster, UpstreamFollower follower) {
        this.runId = runId;
        this.roster = roster;
        this.follower = follower;
    }

    void endOfIteration() {
        boolean linkIsUp = follower.link().isConnected();
        if (linkIsUp && !linkWasUp && !roster.attached().isEmpty()) {
            follower.sendProbe(runId + ":1");
        }
        linkWasUp = linkIsUp;
    }

    void received(String text) {
        Matcher probe = PROBE.matcher(text);
        if (!probe.matches()) {
            return;
        }
        int links = Integer.parseInt(probe.group(2));
        if (probe.group(1).equals(runId)) {
            follower.leaveCycle();
        } else if (links < MAX_LINKS) {
            follower.sendProbe(probe.group(1) + ":" + (links + 1));
        }
    }
}
