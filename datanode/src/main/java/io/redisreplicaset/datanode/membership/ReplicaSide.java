package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The rules that a replica follows to keep failovers safe: which replicated data it accepts, and what it may
/// acknowledge.
public final class ReplicaSide {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeState node;

    /// The arguments of `REPLCONF replicaset-ack`.
    public record Ack(String nodeId, long epoch, long offset) {}

    ReplicaSide(NodeState node) {
        this.node = node;
    }

    // ---- Handshaking with the upstream, and acknowledging its writes

    /// Builds the arguments of `REPLCONF replicaset`, with which this replica identifies itself before PSYNC.
    public ReplicaHello hello(boolean holdsData) {
        return new ReplicaHello(
                node.config.setId(),
                followedEpoch(),
                node.nodeId(),
                node.history.epoch(),
                node.history.rootEpoch(),
                holdsData && !node.history.isLost(),
                node.config.name());
    }

    /// Whether this node may replicate from an upstream that reports this epoch. An outdated or implausibly high
    /// epoch is refused; the caller must then disconnect and retry later.
    public boolean upstreamAnswered(long upstreamEpoch) {
        boolean mayFollow = node.isReplica()
                && upstreamEpoch >= node.promises.promisedEpoch()
                && upstreamEpoch >= followedEpoch()
                && !node.promises.isTooFarAhead(upstreamEpoch);
        if (mayFollow) {
            node.setEpoch(upstreamEpoch);
        }
        return mayFollow;
    }

    private long followedEpoch() {
        return node.promises.meta().upstream().map(Upstream::epoch).orElse(1L);
    }

    /// Returns the `REPLCONF replicaset-ack` to send, or empty if this replica must not acknowledge writes yet.
    ///
    /// The ack names the epoch of the *applied data*, which may be older than the master's. It may be sent only
    /// once `node.meta` on disk has that epoch and no longer claims a clean shutdown.
    public Optional<Ack> ack() {
        NodeMeta durable = node.promises.durable();
        boolean mayAck = node.isReplica()
                && node.history.epoch() > 0
                && (!node.config.waitsForDisk() || node.ackableOffset() > 0)
                && durable.promisedEpoch() >= node.history.epoch()
                && durable.cleanShutdown().isEmpty();
        return mayAck
                ? Optional.of(new Ack(node.nodeId(), node.history.epoch(), node.ackableOffset()))
                : Optional.empty();
    }

    // ---- Tracking offsets and epoch markers in the replication stream

    /// Records that this replica has applied the replication stream up to `endOffset`.
    public List<Effect> applied(long endOffset) {
        node.history.advanceTo(endOffset);
        return checkProgress();
    }

    /// Records the offset that a quorum has acknowledged, as reported by the upstream. Pass `Long.MAX_VALUE` if the
    /// upstream does not track it, and 0 while a full sync replaces the data.
    public void upstreamCommitted(long offset) {
        node.upstreamCommitOffset = offset;
    }

    /// Validates a replication stream entry that announces an epoch. Call it before applying the entry.
    ///
    /// @throws IllegalArgumentException if the entry is from another replica set or an older epoch; it must not be
    ///     applied
    public void requireContinuedBy(HistoryMarker next) {
        node.config.requireOwn(next.setId(), "the marker");
        node.history.requireContinuedBy(next, node.history.offset());
    }

    /// Records that this replica has applied the special PUBLISH that announces an epoch, and is now at
    /// `endOffset`. The announcement may also come from the RDB of a full sync.
    ///
    /// An implausibly high epoch must be forged, so it is treated as an ordinary PUBLISH. Failing instead would let
    /// an attacker stop replication.
    ///
    /// @throws IllegalArgumentException if it is from another replica set or an older epoch; the caller must
    ///     disconnect
    public List<Effect> markerApplied(HistoryMarker applied, long endOffset) {
        node.config.requireOwn(applied.setId(), "the marker");
        if (node.promises.isTooFarAhead(applied.epoch())) {
            return applied(endOffset);
        }
        node.history.applyMarker(applied, endOffset);
        node.vote.onMarker(applied);
        List<Effect> effects = new ArrayList<>(enterEpoch(applied.epoch()));
        effects.addAll(checkProgress());
        return effects;
    }

    /// A link that delivers a marker is in that epoch, so a change of voters needs neither a handshake nor `FOLLOW`.
    private List<Effect> enterEpoch(long epoch) {
        Optional<Upstream> renewed = node.upstream()
                .filter(upstream -> upstream.epoch() < epoch)
                .map(upstream -> new Upstream(epoch, upstream.host(), upstream.port()));
        if (renewed.isEmpty()) {
            return node.promises.change(meta -> meta.havingSeen(epoch));
        }
        node.setEpoch(Math.max(node.epoch(), epoch));
        List<Effect> effects = new ArrayList<>(
                node.promises.change(meta -> meta.havingSeen(epoch).following(renewed.get())));
        effects.add(new Notify(StatusEvent.ROLE));
        return effects;
    }

    // ---- Catching up with the master

    /// Called when the link starts to deliver the replication stream, after a full sync or a partial resync.
    public void linkCameUp(long nowNanos) {
        targetUpstreamWithoutMaster(nowNanos);
        node.catchUp.begin(nowNanos);
    }

    /// Takes the position to catch up with from a heartbeat reply.
    List<Effect> peerAnswered(long askedAtNanos, HeartbeatAnswer answer, long nowNanos) {
        if (answer.isOfMaster() && answer.epoch() >= node.epoch()) {
            node.catchUp.reported(answer, askedAtNanos, nowNanos);
        }
        targetUpstreamWithoutMaster(nowNanos);
        return node.catchUp.check();
    }

    /// Without heartbeats from the master, uses the upstream's last reply as the catch-up target. A sub-replica may not
    /// reach the master, and a newly promoted master has so far replied only in its previous role.
    private void targetUpstreamWithoutMaster(long nowNanos) {
        HeardMaster heard = node.peers.heardMaster(nowNanos);
        if (heard.epoch() < node.epoch()
                || heard.agoMillis() * NANOS_PER_MILLI >= node.config.detectionTimeoutNanos()) {
            node.upstream()
                    .flatMap(node.peers::lastReplyOf)
                    .ifPresent(reply -> node.catchUp.reported(reply.answer(), reply.sentAtNanos(), nowNanos));
        }
    }

    private List<Effect> checkProgress() {
        List<Effect> intact = node.history.checkIntact();
        List<Effect> caughtUp = node.catchUp.check();
        return caughtUp.isEmpty()
                ? intact
                : Stream.concat(intact.stream(), caughtUp.stream()).toList();
    }

    // ---- Deciding whether a full sync may replace this node's data

    /// Whether this replica must keep its old data until a full sync has completed, because its vote proves what a
    /// quorum has. If not, a caller that lacks space may drop the data first and call [#historyDiscarded].
    public boolean mustKeepData() {
        return node.history.holdsAllThatWasAcked() && node.history.voters().contains(node.nodeId());
    }

    /// Whether the RDB from a full sync is recent enough to replace this node's data. Call it before discarding the
    /// old data.
    ///
    /// @throws IllegalArgumentException if the RDB is from another replica set
    public boolean mayReplaceDataBy(Optional<HistoryMarker> snapshotMarker, long snapshotOffset) {
        snapshotMarker.ifPresent(marker -> node.config.requireOwn(marker.setId(), "the snapshot"));
        boolean isForgery = snapshotMarker
                .filter(marker -> node.promises.isTooFarAhead(marker.epoch()))
                .isPresent();
        return !isForgery && node.history.mayBeReplacedBy(snapshotMarker, snapshotOffset);
    }

    /// The position of this node's data, or else the one that it had when it was discarded. Empty if this process has
    /// had no data of the set.
    public Optional<DataPosition> lastPosition() {
        return node.history.lastPosition();
    }

    /// Whether this node's data provably has every write up to `other`.
    public boolean contains(DataPosition other) {
        return node.history.contains(other);
    }

    /// Whether the data of the last full sync may lack acknowledged writes that this node had at `replaced`.
    ///
    /// An accepted loss dismisses every voter whose data it did not consider. So in the quorum modes, a node that
    /// is still a voter gives up only writes that were never acknowledged. That does not hold for data that it has
    /// only loaded, because the previous process may have run `Async`.
    public boolean mayLackAckedWritesOf(DataPosition replaced) {
        boolean wasOutvotedSafely = node.config.holdsReplies()
                && !node.history.wasLoadedAt(replaced)
                && replaced.rootEpoch() == node.history.rootEpoch()
                && node.history.voters().contains(node.nodeId());
        return !wasOutvotedSafely && !contains(replaced);
    }

    /// Marks this node's data as invalid, because a replicated command failed or the data was dropped for a full
    /// sync. The node then reports that it has no data. As after a crash, its vote does not count until it has
    /// caught up.
    public List<Effect> historyDiscarded(long nowNanos) {
        return node.history.discard(node.promises.promisedEpoch(), nowNanos)
                ? List.of(new Notify(StatusEvent.INTACT))
                : List.of();
    }

    /// Records that a command from the master failed here without changing data. This node's vote then stops
    /// counting in elections.
    ///
    /// The node keeps its data until a full sync completes. That data may still be needed if the command failed on
    /// all replicas and the master then dies.
    public List<Effect> commandRefused(long nowNanos) {
        node.history.markCommandRefused(node.promises.promisedEpoch(), nowNanos);
        return List.of(new Notify(StatusEvent.INTACT));
    }
}
