package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The membership rules for a replica: which data it accepts from its upstream, and what it may acknowledge.
public final class ReplicaSide {
    private final NodeState node;

    /// The arguments of `REPLCONF replicaset-ack`.
    public record Ack(String nodeId, long epoch, long offset) {}

    ReplicaSide(NodeState node) {
        this.node = node;
    }

    // ------------------------------------------------------------------ the link

    /// The handshake that this node sends to its upstream.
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

    /// Checks the epoch in the upstream's handshake reply. On false, the caller must close the link and retry later.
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

    /// The `REPLCONF replicaset-ack` to send; empty if this node must not ack now.
    ///
    /// It carries the epoch of the node's *data*, never that of its link. There is no ack until that epoch is on
    /// disk and the clean-shutdown record is erased.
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

    // ------------------------------------------------------------------ the stream

    /// The stream was applied up to `endOffset`.
    public List<Effect> applied(long endOffset) {
        node.history.advanceTo(endOffset);
        return node.history.checkIntact();
    }

    /// The upstream reports its commit offset: `Long.MAX_VALUE` if it has none, 0 while the data is replaced.
    public void upstreamCommitted(long offset) {
        node.upstreamCommitOffset = offset;
    }

    /// Validates an epoch marker from the replication stream before it is applied.
    ///
    /// @throws IllegalArgumentException if it is from another replica set or an older epoch; it must not count as
    ///     applied
    public void requireContinuedBy(HistoryMarker next) {
        node.config.requireOwn(next.setId(), "the marker");
        node.history.requireContinuedBy(next, node.history.offset());
    }

    /// Records an epoch marker applied from the stream or from a full sync, with the node now at `endOffset`.
    ///
    /// A marker with an implausibly high epoch is forged, and is treated as a plain PUBLISH, as Redis would.
    /// Rejecting the stream would let the forger take the replica out of service.
    ///
    /// @throws IllegalArgumentException if the marker is from another replica set or an older epoch; close the link
    public List<Effect> markerApplied(HistoryMarker applied, long endOffset) {
        node.config.requireOwn(applied.setId(), "the marker");
        if (node.promises.isTooFarAhead(applied.epoch())) {
            return applied(endOffset);
        }
        node.history.applyMarker(applied, endOffset);
        List<Effect> effects = new ArrayList<>(node.promises.change(meta -> meta.havingSeen(applied.epoch())));
        effects.addAll(node.history.checkIntact());
        return effects;
    }

    // ------------------------------------------------------------------ full sync

    /// Whether an election may depend on this node's data. If so, the data is kept until a full sync is complete;
    /// otherwise it may be dropped first, with [#historyDiscarded].
    public boolean mustKeepData() {
        return node.history.holdsAllThatWasAcked() && node.history.voters().contains(node.nodeId());
    }

    /// Whether an RDB with this marker and offset may replace this node's data. Call it before the swap.
    ///
    /// @throws IllegalArgumentException if the RDB is from another replica set
    public boolean mayReplaceDataBy(Optional<HistoryMarker> snapshotMarker, long snapshotOffset) {
        snapshotMarker.ifPresent(marker -> node.config.requireOwn(marker.setId(), "the snapshot"));
        boolean isForgery = snapshotMarker
                .filter(marker -> node.promises.isTooFarAhead(marker.epoch()))
                .isPresent();
        return !isForgery && node.history.mayBeReplacedBy(snapshotMarker, snapshotOffset);
    }

    /// Marks this node's data as invalid: a replicated command failed, or the data was dropped for a full sync. The
    /// node then reports that it holds nothing, and becomes intact again as after a crash.
    public List<Effect> historyDiscarded(long nowNanos) {
        return node.history.discard(node.promises.promisedEpoch(), nowNanos)
                ? List.of(new Notify(StatusEvent.INTACT))
                : List.of();
    }

    /// Records that a replicated command failed without changing data. The node stops counting in elections, but
    /// keeps its data until a full sync completes: the command may have failed on all replicas, and the master may
    /// die next.
    public List<Effect> commandRefused(long nowNanos) {
        node.history.markCommandRefused(node.promises.promisedEpoch(), nowNanos);
        return List.of(new Notify(StatusEvent.INTACT));
    }
}
