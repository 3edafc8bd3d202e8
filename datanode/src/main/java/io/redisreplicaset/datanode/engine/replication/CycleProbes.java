package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.replicas.ReplicaRoster;
import io.redisreplicaset.datanode.engine.upstream.UpstreamFollower;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds a cycle that is made of replicas alone. Every link in it is up, and no write ever comes.
///
/// A cycle is closed by a node that has replicas when its own link comes up. So such a node sends a probe upstream,
/// each replica passes it on, and the node that gets its own probe back leaves its upstream. A probe is the end of an
/// ack, `PROBE <run id>:<links so far>`, which Redis passes over: a cycle through a redis-server is not found.
final class CycleProbes {
    /// Ends a probe that has got into a cycle of other nodes.
    private static final int MAX_LINKS = 64;

    private static final Pattern PROBE = Pattern.compile("([0-9a-f]{40}):(\\d{1,2})");

    private final String runId;
    private final ReplicaRoster roster;
    private final UpstreamFollower follower;
    private boolean linkWasUp;

    CycleProbes(String runId, ReplicaRoster roster, UpstreamFollower follower) {
        this.runId = runId;
        this.roster = roster;
        this.follower = follower;
    }

    void endOfTurn() {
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
