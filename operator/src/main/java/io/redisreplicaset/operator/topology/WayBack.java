package io.redisreplicaset.operator.topology;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/// A node that has the stream from further up, and the replica that it belongs below.
///
/// The node moves when the two are level. A relay that is behind refuses the node, and has passed it by more than a
/// backlog when the node asks again; a relay that is far ahead has done so already. Either costs a full sync.
record WayBack(ClusterView view, ObservedNode node, ObservedNode relay) {
    /// A quarter of the default backlog.
    private static final long LEVEL_BYTES = 256 << 10;

    /// Offsets that were read further apart tell how much was written in between, and not who is behind.
    private static final Duration SAME_MOMENT = Duration.ofMillis(10);

    boolean isOpen() {
        Duration apart = Duration.between(node.status().at(), relay.status().at());
        return isSynced()
                && apart.abs().compareTo(SAME_MOMENT) <= 0
                && Math.abs(offset(node) - offset(relay)) <= LEVEL_BYTES;
    }

    /// Both are asked at each full second, and so at the same moment, however long either takes to answer. A node that
    /// is copying tells by itself when it is done.
    List<Action> nextLook() {
        if (!isSynced()) {
            return List.of();
        }
        Instant second = view.now().truncatedTo(ChronoUnit.SECONDS);
        Stream<Action> questions = Stream.of(relay, node)
                .filter(each -> each.status().at().isBefore(second))
                .map(each -> new Action.Ask(each.name()));
        String doing = "waiting for " + relay.name() + " and " + node.name() + " to be level";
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
