package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// How far a master is in putting its digest into its replication stream, for a restore test of the archive.
public sealed interface DigestRecording {
    record UnderWay() implements DigestRecording {}

    /// @param at by the master's clock
    record Done(Instant at) implements DigestRecording {}

    /// There is no master that takes writes, its release is too old, or its attempts have failed.
    record Impossible() implements DigestRecording {}

    /// Sends `REPLICASET VERIFY … RECORD`, which begins or continues the recording. It blocks.
    static DigestRecording advance(SetRuntime runtime, ClusterView view, String id) {
        Optional<ObservedNode> master = view.record()
                .master()
                .flatMap(known -> view.observed().node(known.node().name()));
        Optional<Address> address = master.flatMap(ObservedNode::address);
        if (address.isEmpty()) {
            return new Impossible();
        }
        try (NodeConnection open = runtime.connect(master.get().name(), address.get(), NodeSave.REPLY)) {
            RespReply reply = open.call(NodeSave.REPLY, List.of("REPLICASET", "VERIFY", runtime.setId(), "RECORD", id));
            if (reply instanceof RespReply.Failure(String error)) {
                return error.startsWith("BUSY") ? new UnderWay() : new Impossible();
            }
            StatusMap fields = StatusMap.abridged(reply);
            return switch (fields.text("state")) {
                case "recorded" -> new Done(Instant.ofEpochMilli(fields.integer("time")));
                case "waiting", "running" -> new UnderWay();
                default -> new Impossible();
            };
        } catch (IOException _) {
            return new Impossible();
        }
    }
}
