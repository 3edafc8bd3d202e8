package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.RestoredKeys;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// Parses a data node's `REPLICASET STATUS` reply.
///
/// During an upgrade, older nodes omit newer fields, which get cautious defaults: the node may have lost writes, is not
/// synced, and is not a valid master. `canPromise` defaults to true, because older nodes can vote but do not report it.
///
/// The node's identity and replication position are required, and every release sends them. No default would be safe.
/// Without its offset an up-to-date node would lose an election, and without its id its disk would count as lost.
final class NodeStatusReader {
    private static final int PEER_FIELDS = 6;
    private static final int PEER_HEARD = 4;
    private static final int PEER_ROLE = 6;
    private static final int PEER_EPOCH = 7;
    private static final int PEER_STALLED = 8;

    /// The default `replica-priority` of Redis.
    private static final int DEFAULT_PRIORITY = 100;

    private NodeStatusReader() {}

    /// The result of parsing a status reply.
    sealed interface Reading {
        record Parsed(NodeStatus status) implements Reading {}

        /// The reply is an error, comes from the wrong node, or cannot be parsed by this release.
        record Invalid(String why) implements Reading {}
    }

    /// Parses a status reply, and checks that the sender is the expected node of the expected set.
    ///
    /// @param name the expected node name; the address may have been reassigned to another node
    static Reading read(RespReply reply, String setId, String name) {
        if (reply instanceof RespReply.Failure(String error)) {
            return new Reading.Invalid(error);
        }
        try {
            StatusMap map = StatusMap.abridged(reply);
            if (!map.text("setId").equals(setId) || !map.text("name").equals(name)) {
                return new Reading.Invalid(
                        "its address belongs to " + map.text("name") + " of set '" + map.text("setId") + "' instead");
            }
            return new Reading.Parsed(status(map));
        } catch (StatusMap.MissingField missing) {
            return new Reading.Invalid(String.valueOf(missing.getMessage()));
        }
    }

    /// Parses a reply that differs only in its numbers from one that [#read] has accepted.
    static NodeStatus reread(RespReply reply) {
        try {
            return status(StatusMap.abridged(reply));
        } catch (StatusMap.MissingField missing) {
            throw new IllegalStateException("a repeated status cannot be parsed", missing);
        }
    }

    private static NodeStatus status(StatusMap map) throws StatusMap.MissingField {
        return new NodeStatus(
                map.text("nodeId"),
                map.text("runId"),
                role(map.text("role")),
                map.integer("epoch", 0),
                new NodeStatus.Promise(map.integer("promisedEpoch"), map.text("promisedTo", ""), permit(map)),
                history(map),
                new NodeStatus.Writes(
                        map.flag("writesOpen", false),
                        map.flag("paused", false),
                        map.integer("committedEpoch", 0),
                        map.flag("lacksReplicas", false)),
                link(map),
                new NodeStatus.Disk(
                        map.flag("canPromise", true),
                        map.text("diskError", ""),
                        map.flag("awaitsDisk", false),
                        map.flag("awaitsSave", false),
                        map.flag("awaitsCutover", false),
                        roundDown(map.integer("savedPercent", 100)),
                        new DiskSpace(
                                map.integer("diskBytes", 0), Math.clamp(map.integer("diskUsedPercent", 0), 0, 100))),
                map.flag("shuttingDown", false),
                (int) map.integer("priority", DEFAULT_PRIORITY),
                map.has("peers") ? peers(map) : List.of(),
                new NodeStatus.Certificates(map.text("tlsCertificate", ""), map.textsOrNone("tlsAuthorities")),
                SourceReportReader.read(map),
                timing(map),
                new NodeStatus.Memory(
                        map.integer("usedMemory", 0),
                        map.integer("maxMemory", 0),
                        memoryBudget(map),
                        restoredKeys(map)),
                activity(map),
                Durability.ofDirective(map.text("durability", "")),
                new RuntimeChanges(map.textsOrNone("runtimeSettings"), map.textsOrNone("runtimeUsers")),
                map.has("shard") ? OptionalInt.of((int) map.integer("shard")) : OptionalInt.empty(),
                ReplicationReportReader.read(map),
                cpu(map));
    }

    private static CpuStatus cpu(StatusMap map) throws StatusMap.MissingField {
        CpuStatus.WarmUp warmUp = switch (map.text("warmUp", "")) {
            case "" -> CpuStatus.WarmUp.NONE;
            case "priming" -> CpuStatus.WarmUp.PRIMING;
            default -> CpuStatus.WarmUp.OPTIMIZING;
        };
        return new CpuStatus(map.integer("cpuLimit", 0), map.flag("cpuLimitTooLow", false), warmUp);
    }

    private static Optional<NodeStatus.HeldPermit> permit(StatusMap map) throws StatusMap.MissingField {
        return map.has("permitLimit")
                ? Optional.of(new NodeStatus.HeldPermit(
                        map.integer("permitLimit"),
                        map.flag("permitSuspended", false),
                        map.flag("permitRenewable", false)))
                : Optional.empty();
    }

    private static Optional<NodeStatus.MemoryBudget> memoryBudget(StatusMap map) throws StatusMap.MissingField {
        if (!map.has("memoryFull")) {
            return Optional.empty();
        }
        return Optional.of(new NodeStatus.MemoryBudget(
                map.integer("configuredMaxMemory", 0),
                map.integer("memoryLimit", 0),
                map.text("maxMemoryPolicy", ""),
                map.flag("memoryFull", false)));
    }

    private static Optional<RestoredKeys> restoredKeys(StatusMap map) throws StatusMap.MissingField {
        if (!map.has("restoredKeys")) {
            return Optional.empty();
        }
        return Optional.of(new RestoredKeys(
                map.integer("restoredKeys"),
                map.integer("restoredBytes", 0),
                map.has("restoredEvicted") ? OptionalLong.of(map.integer("restoredEvicted")) : OptionalLong.empty()));
    }

    /// Whether the status reply has the `busyMs` field, which older releases lack.
    static boolean reportsActivity(RespReply reply) {
        return StatusMap.has(reply, "busyMs");
    }

    private static Activity activity(StatusMap map) throws StatusMap.MissingField {
        long busyMillis = Math.max(0, map.integer("busyMs", 0));
        // If the node is busy with something that this release does not know, assume the worst case: a long command.
        Activity.Work work = switch (map.text("busyWith", "")) {
            case "script" -> Activity.Work.KILLABLE_SCRIPT;
            case "script-write" -> Activity.Work.WRITING_SCRIPT;
            case "rollback" -> Activity.Work.ROLLBACK;
            default -> Activity.Work.COMMAND;
        };
        return new Activity(
                busyMillis == 0 ? Activity.Work.NONE : work,
                busyMillis,
                Math.max(0, map.integer("stalledMs", 0)),
                map.text("stallReason", ""));
    }

    private static NodeStatus.Timing timing(StatusMap map) throws StatusMap.MissingField {
        if (map.has("heardMasterEpoch")) {
            return new NodeStatus.Timing(
                    map.integer("heardMasterEpoch"), map.integer("heardMasterMs", -1), map.integer("servingMs", -1));
        }
        // Older data nodes do not report directly when they last heard from the master, so look it up in their list of
        // peers. This works only until the master changes its role or address.
        NodeStatus.Timing latest = NodeStatus.Timing.NONE;
        for (List<RespReply> row : map.has("peers") ? map.rows("peers") : List.<List<RespReply>>of()) {
            if (row.size() > PEER_EPOCH
                    && StatusMap.text(row.get(PEER_ROLE), "peers").equals(NodeRole.MASTER.word())) {
                long epoch = StatusMap.integer(row.get(PEER_EPOCH), "peers");
                if (epoch > latest.heardMasterEpoch()) {
                    latest = new NodeStatus.Timing(epoch, StatusMap.integer(row.get(PEER_HEARD), "peers"), -1);
                }
            }
        }
        return latest;
    }

    private static NodeStatus.History history(StatusMap map) throws StatusMap.MissingField {
        NodeStatus.Marker marker = new NodeStatus.Marker(
                map.integer("historyEpoch"), map.integer("rootEpoch"), map.textsOrNone("voters"), (int)
                        map.integer("writeQuorum", 0));
        return new NodeStatus.History(
                marker, map.integer("offset"), map.flag("intact", false), map.flag("empty", false), loadedPercent(map));
    }

    private static NodeStatus.Link link(StatusMap map) throws StatusMap.MissingField {
        String upstream = map.text("upstream", "");
        return new NodeStatus.Link(
                upstream.isEmpty() ? Optional.empty() : Optional.of(upstream),
                linkStatus(map.text("linkStatus", LinkStatus.NONE.word())),
                map.integer("linkDownMs", -1),
                map.flag("synced", false) && !map.flag("catchingUp", false),
                map.text("upstreamError", ""));
    }

    private static int loadedPercent(StatusMap map) throws StatusMap.MissingField {
        return roundDown(map.integer("loadedPercent", map.flag("loading", false) ? 0 : 100));
    }

    /// Rounds a percentage down to a multiple of 10, because every change causes a status write.
    private static int roundDown(long percent) {
        return Math.clamp(percent / 10 * 10, 0, 100);
    }

    private static List<PeerReport> peers(StatusMap map) throws StatusMap.MissingField {
        List<PeerReport> peers = new ArrayList<>();
        for (List<RespReply> row : map.rows("peers")) {
            if (row.size() < PEER_FIELDS) {
                throw new StatusMap.MissingField("peers", "rows of " + PEER_FIELDS);
            }
            peers.add(new PeerReport(
                    StatusMap.text(row.get(0), "peers"),
                    StatusMap.text(row.get(1), "peers"),
                    StatusMap.text(row.get(2), "peers"),
                    StatusMap.integer(row.get(3), "peers") != 0,
                    StatusMap.integer(row.get(PEER_HEARD), "peers"),
                    StatusMap.integer(row.get(5), "peers"),
                    isNotServing(row)));
        }
        return peers;
    }

    /// Older releases omit these fields, and the role is empty until the peer has replied.
    private static boolean isNotServing(List<RespReply> peer) throws StatusMap.MissingField {
        String role = peer.size() > PEER_ROLE ? StatusMap.text(peer.get(PEER_ROLE), "peers") : "";
        boolean isStalled = peer.size() > PEER_STALLED && StatusMap.integer(peer.get(PEER_STALLED), "peers") != 0;
        return isStalled || (!role.isEmpty() && !role.equals(NodeRole.MASTER.word()));
    }

    private static NodeRole role(String word) throws StatusMap.MissingField {
        return NodeRole.of(word)
                .orElseThrow(
                        () -> new StatusMap.MissingField("role", "a role that this release knows, got '" + word + "'"));
    }

    private static LinkStatus linkStatus(String word) throws StatusMap.MissingField {
        return LinkStatus.of(word)
                .orElseThrow(() -> new StatusMap.MissingField(
                        "linkStatus", "a state that this release knows, got '" + word + "'"));
    }
}
