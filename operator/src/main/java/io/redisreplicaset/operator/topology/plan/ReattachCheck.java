package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/// Decides when a replica may move back to its parent in the replication tree (the relay), which it bypassed while that
/// parent was unavailable.
///
/// Their offsets must be nearly equal. A relay that is behind rejects the replica, and is more than a backlog ahead by
/// the retry; a relay that is far ahead is already past the backlog. Both cases cost a full sync.
record ReattachCheck(ClusterView view, ObservedNode node, ObservedNode relay) {
    /// The maximum offset difference for reattaching: 1/4 of the default replication backlog.
    private static final long MAX_OFFSET_GAP_BYTES = 256 << 10;

    /// The maximum time between the two offset samples. A longer gap would measure the writes in between, not lag.
    private static final Duration MAX_SAMPLE_GAP = Duration.ofMillis(10);

    boolean canReattach() {
        Duration apart = Duration.between(node.status().at(), relay.status().at());
        return isSynced()
                && apart.abs().compareTo(MAX_SAMPLE_GAP) <= 0
                && Math.abs(offset(node) - offset(relay)) <= MAX_OFFSET_GAP_BYTES;
    }

    /// Polls both nodes on each full second, so that the samples coincide regardless of response times. A node in a
    /// full sync is not polled, because it reports completion itself.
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
