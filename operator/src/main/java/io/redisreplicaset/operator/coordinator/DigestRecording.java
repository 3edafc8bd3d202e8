package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// How far a master is in putting its digest into its replication stream, for a restore test of the archive.
public sealed interface DigestRecording {
    /// The master is hashing, or is missing, unreachable or paused for now. The caller must limit the wait.
    record UnderWay() implements DigestRecording {}

    /// @param at by the master's clock
    record Done(Instant at) implements DigestRecording {}

    /// The set follows a source, the master's release is too old, or its attempts have failed.
    record Impossible() implements DigestRecording {}

    /// Sends `REPLICASET VERIFY … RECORD`, which begins or continues the recording. It blocks.
    static DigestRecording advance(SetRuntime runtime, ClusterView view, String id) {
        return advance(DigestCollector.io(runtime), view, id);
    }

    static DigestRecording advance(DigestCollector.Io io, ClusterView view, String id) {
        if (view.intent().followsSource()) {
            return new Impossible();
        }
        Optional<ObservedNode> master = view.record()
                .master()
                .flatMap(known -> view.observed().node(known.node().name()));
        if (master.isEmpty()) {
            return new UnderWay();
        }
        try {
            RespReply reply = io.send(master.get(), "RECORD", id);
            if (reply instanceof RespReply.Failure(String error)) {
                return DigestCollector.isTransient(error) ? new UnderWay() : new Impossible();
            }
            StatusMap fields = StatusMap.abridged(reply);
            return switch (fields.text("state")) {
                case "recorded" -> new Done(Instant.ofEpochMilli(fields.integer("time")));
                case "waiting", "running" -> new UnderWay();
                default -> new Impossible();
            };
        } catch (IOException _) {
            return new UnderWay();
        }
    }
}
