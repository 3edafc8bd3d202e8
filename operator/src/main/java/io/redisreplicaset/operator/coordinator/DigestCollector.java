package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.verify.Measurement;
import io.redisreplicaset.operator.verify.NodeDigest;
import io.redisreplicaset.operator.verify.NodeDigest.Missing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Has every member of a set compute its digest at one replication offset, with `REPLICASET VERIFY`. It blocks, so run
/// it on a dedicated thread.
public final class DigestCollector {
    /// A save takes the snapshot away from a digest, so a busy set may need several attempts.
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration MAX_REPLICATION_LAG = Duration.ofMinutes(1);
    private static final Duration MAX_DIGEST_TIME = Duration.ofHours(1);
    private static final Duration MIN_POLL = Duration.ofMillis(50);
    private static final Duration MAX_POLL = Duration.ofSeconds(2);

    /// The collector's network and sleep.
    interface Io {
        /// Sends `REPLICASET VERIFY <setId> <step> <id>`.
        RespReply send(ObservedNode node, String step, String id) throws IOException;

        void sleep(Duration time) throws InterruptedException;
    }

    private final ClusterView view;
    private final InstantSource clock;
    private final Io io;

    DigestCollector(ClusterView view, InstantSource clock, Io io) {
        this.view = view;
        this.clock = clock;
        this.io = io;
    }

    /// @param view the set when the verification begins; the caller must discard the result if the master changes
    public static Measurement collect(SetRuntime runtime, ClusterView view, InstantSource clock)
            throws InterruptedException {
        return new DigestCollector(view, clock, io(runtime)).collect();
    }

    static Io io(SetRuntime runtime) {
        return new Io() {
            @Override
            public RespReply send(ObservedNode node, String step, String id) throws IOException {
                Address address = node.address().orElseThrow(() -> new IOException("it has no address"));
                try (NodeConnection open = runtime.connect(node.name(), address, NodeSave.REPLY)) {
                    return open.call(NodeSave.REPLY, List.of("REPLICASET", "VERIFY", runtime.setId(), step, id));
                }
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                Thread.sleep(time);
            }
        };
    }

    Measurement collect() throws InterruptedException {
        if (view.servingMaster().isEmpty() || view.record().attempt().isPresent()) {
            return Measurement.Failed.lasting("the set has no master, or is changing it");
        }
        if (view.intent().replicas() == 1) {
            return Measurement.Failed.lasting("the set has no replica");
        }
        if (view.intent().followsSource()) {
            return Measurement.Failed.lasting("the set follows spec.source. Verify it after the cut-over");
        }
        String master = view.record().master().orElseThrow().node().name();
        Measurement latest = new Attempt(master).run();
        Measurement best = latest;
        for (int attempts = 1; attempts < MAX_ATTEMPTS && latest.mayImprove(); attempts++) {
            io.sleep(RETRY);
            latest = new Attempt(master).run();
            best = latest.improvesOn(best) ? latest : best;
        }
        return best;
    }

    private final class Attempt {
        private final String id = UUID.randomUUID().toString();
        private final String master;
        private final Map<String, NodeDigest> ended = new HashMap<>();
        private final Instant began = clock.instant();

        Attempt(String master) {
            this.master = master;
        }

        Measurement run() throws InterruptedException {
            if (!view.intent().wants(master)) {
                return Measurement.Failed.lasting("the master is being scaled away");
            }
            view.intent().names().forEach(name -> ask(name, "PREPARE"));
            long offset = ended.containsKey(master) ? 0 : ask(master, "BEGIN");
            while (!(ended.get(master) instanceof Missing) && !unfinished().isEmpty()) {
                Duration poll = elapsed().dividedBy(4).plus(MIN_POLL);
                io.sleep(poll.compareTo(MAX_POLL) < 0 ? poll : MAX_POLL);
                unfinished().forEach(name -> ask(name, "RESULT"));
            }
            return ended.get(master) instanceof Missing(String why, boolean isTransient)
                    ? new Measurement.Failed("the master " + master + " has no digest: " + why, isTransient)
                    : new Measurement.Taken(master, offset, ended);
        }

        private List<String> unfinished() {
            return view.intent().names().stream()
                    .filter(name -> !ended.containsKey(name))
                    .toList();
        }

        private Duration elapsed() {
            return Duration.between(began, clock.instant());
        }

        /// Sends one step, and notes the member's outcome if it has one.
        ///
        /// @return the member's replication offset; 0 if it did not report one
        private long ask(String name, String step) {
            Optional<NodeStatus> status = view.fresh(name);
            if (status.isEmpty()) {
                ended.put(name, Missing.lasting("it does not answer"));
                return 0;
            }
            try {
                RespReply reply = io.send(view.observed().node(name).orElseThrow(), step, id);
                if (reply instanceof RespReply.Failure(String error)) {
                    ended.put(name, refusal(error));
                    return 0;
                }
                StatusMap fields = StatusMap.abridged(reply);
                outcome(status.get().nodeId(), fields).ifPresent(outcome -> ended.put(name, outcome));
                return fields.integer("offset");
            } catch (IOException failed) {
                ended.put(name, Missing.lasting("it stopped answering: " + PlainReason.of(failed)));
                return 0;
            }
        }

        private Optional<NodeDigest> outcome(String nodeId, StatusMap fields) throws IOException {
            return switch (fields.text("state")) {
                case "waiting" -> after(MAX_REPLICATION_LAG, "it did not reach the master's offset");
                case "running" -> after(MAX_DIGEST_TIME, "it did not finish its digest");
                case "done" ->
                    Optional.of(new NodeDigest.Computed(
                            nodeId,
                            fields.integer("format"),
                            fields.integer("keys"),
                            fields.text("digest"),
                            fields.text("expiries")));
                case "failed" -> Optional.of(new Missing(fields.text("reason"), true));
                default -> Optional.of(Missing.lasting("it restarted during the verification"));
            };
        }

        private Optional<NodeDigest> after(Duration limit, String why) {
            return elapsed().compareTo(limit) > 0
                    ? Optional.of(Missing.lasting(why + " within " + limit.toSeconds() + " s"))
                    : Optional.empty();
        }
    }

    private static Missing refusal(String error) {
        return error.startsWith("ERR unknown subcommand")
                ? Missing.lasting("its release cannot compute digests. Update its image to one after 0.4.0")
                : new Missing(error, isTransient(error));
    }

    static boolean isTransient(String error) {
        return error.startsWith("BUSY") || error.startsWith("LOADING") || error.startsWith("NOTMASTER");
    }
}
