package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/// Decides when a replica may return to its parent (`relay`) in the replication tree, after bypassing that parent
/// during an outage.
///
/// Their offsets must be nearly equal, or the move costs a full sync. A parent that is far ahead no longer has the
/// replica's offset in its backlog. A parent that is behind rejects the replica, and is too far ahead by the time it
/// retries.
record ReattachCheck(ClusterView view, ObservedNode node, ObservedNode relay) {
    /// A replica returns to its parent in the replication tree only if their offsets differ by at most this much.
    /// It is 1/4 of the default replication backlog, so a partial sync works.
    private static final long MAX_OFFSET_GAP_BYTES = 256 << 10;

    /// Two nodes' replication offsets are compared only if they were read within this time of each other. Otherwise
    /// the writes in between would look like lag.
    private static final Duration MAX_SAMPLE_GAP = Duration.ofMillis(10);

    boolean canReattach() {
        Duration apart = Duration.between(node.status().at(), relay.status().at());
        return isSynced()
                && apart.abs().compareTo(MAX_SAMPLE_GAP) <= 0
                && Math.abs(offset(node) - offset(relay)) <= MAX_OFFSET_GAP_BYTES;
    }

    /// Polls the replica and its parent at the start of each second, so that their offsets are read at the same
    /// moment. No polling is needed during a full sync, because the replica reports when it finishes.
    List<Action> nextCheck() {
        if (!isSynced()) {
            return List.of();
        }
        Instant second = view.now().truncatedTo(ChronoUnit.SECONDS);
        Stream<Action> questions = Stream.of(relay, node)
                .filter(each -> each.status().at().isBefore(second))
                .map(each -> new Action.PollStatus(each.name()));
        String doing = "waiting for " + relay.name() + " and " + node.name() + " to reach the same offset";
        return Stream.concat(questions, Stream.of(new Action.WaitUntil(second.plusSeconds(1), doing)))
                .toList();
    }

    private boolean isSynced() {
        return view.fresh(node).filter(view::isSynced).isPresent();
    }

    private long offset(ObservedNode of) {
        return view.fresh(of).orElseThrow().history().offset();
    }
}
