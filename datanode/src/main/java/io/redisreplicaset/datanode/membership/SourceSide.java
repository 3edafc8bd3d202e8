package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The stage of an import from an external server, and its allowed transitions. Each change is a marker in the current
/// epoch, replicated like any write, so elections and promises are unaffected.
public final class SourceSide {
    private final NodeState node;

    SourceSide(NodeState node) {
        this.node = node;
    }

    /// The import stage; empty if the replica set takes no part in an import.
    public Optional<SourceStage> stage() {
        return mark().map(SourceMark::stage);
    }

    private Optional<SourceMark> mark() {
        return node.history.marker().flatMap(HistoryMarker::source);
    }

    /// The source's replication position that this node's data corresponds to.
    public Optional<SourcePosition> position() {
        return node.history.marker().flatMap(marker -> marker.sourcePosition(node.history.offset()));
    }

    /// Whether the source's stream is being relayed. The master must then add no bytes of its own, which would shift
    /// the computed source offset.
    public boolean isRelaying() {
        return node.history.isOfSource();
    }

    /// Whether a write quorum holds the last change of the import stage, so that every future master will know it.
    public boolean isStageCommitted() {
        return mark().filter(mark -> committedOffset() > mark.startOffset()).isPresent();
    }

    public long committedOffset() {
        return node.mastership.committedOffset();
    }

    /// The epoch in which this node is master; 0 if it is not the master.
    public long masterEpoch() {
        return node.isMaster() ? node.epoch() : 0;
    }

    /// Whether this master should connect to the external server that it imports from. It waits for its replicas to
    /// attach first: it serves no full sync while loading one, so unattached replicas would report it dead, causing
    /// one failover after another.
    public boolean mayLink() {
        boolean isFollowed = node.mastership.committedEpoch() == node.epoch()
                || node.history.voters().size() <= 2;
        return node.isMaster()
                && isFollowed
                && stage().filter(SourceStage::needsSource).isPresent();
    }

    /// Whether writes are paused for a switchover.
    public boolean isPaused() {
        return node.mastership.isPaused();
    }

    // ------------------------------------------------------------------ commands

    /// Returns an error unless this node is the master of the given replica set and epoch.
    public Optional<Refused> refusal(String setId, long epoch) {
        return node.config
                .refusalOf(setId)
                .or(() -> masterEpoch() == epoch ? Optional.empty() : Optional.of(notMaster()));
    }

    private Refused notMaster() {
        return new Refused("NOTMASTER This node is " + node.role().word() + " of epoch " + node.epoch());
    }

    /// Starts an import: closes writes and allows the first full sync from the source to replace the data.
    ///
    /// @param isPermitted whether a user has approved replacing this exact data set
    public Outcome begin(boolean holdsData, boolean isPermitted) {
        if (!isPermitted && stage().filter(SourceStage::needsSource).isPresent()) {
            return new Accepted(List.of());
        }
        // Replacing data that is in use needs approval. A set that has completed an import counts as in use even if
        // empty.
        if (!isPermitted && (holdsData || stage().isPresent())) {
            return new Refused("HOLDSDATA This set is in use, and replacing its data has not been approved");
        }
        List<Effect> effects = new ArrayList<>();
        if (stage().filter(SourceStage::needsSource).isEmpty()) {
            // Disconnect clients: one blocked in BLPOP would consume an element that the source pushes.
            effects.add(new Effect.DropClients(SourceStage.AWAITING.refusal().orElseThrow()));
        }
        effects.addAll(enter(SourceStage.AWAITING, Optional.empty()));
        return new Accepted(effects);
    }

    /// Clears the import state. Allowed only before the first full sync or after the cut-over.
    public Outcome end() {
        if (stage().isEmpty()) {
            return new Accepted(List.of());
        }
        SourceStage stage = stage().orElseThrow();
        return switch (stage) {
            case AWAITING, CUT_OVER -> new Accepted(append(Optional.empty()));
            case FOLLOWING, TORN, YIELDED ->
                new Refused("ERR This set is " + stage.word() + ": only a cut-over makes it writable");
        };
    }

    /// Closes writes permanently, so that a replica set that imports from this one can take over.
    ///
    /// @param isFollowed whether a non-member replica is attached; without one, nothing could take over the writes
    public Outcome yieldWrites(boolean isFollowed) {
        if (!node.isMaster()) {
            return notMaster();
        }
        if (stage().filter(SourceStage::needsSource).isPresent()) {
            return new Refused("ERR This set follows a source itself");
        }
        boolean hasYielded = stage().equals(Optional.of(SourceStage.YIELDED));
        if (!hasYielded && !isFollowed) {
            return new Refused("ERR No other set follows this one");
        }
        return new Accepted(hasYielded ? List.of() : enter(SourceStage.YIELDED, Optional.empty()));
    }

    // ------------------------------------------------------------------ events from the link to the source

    /// Records in the replication stream that the data matches the import source at `position`. Also used as a
    /// keepalive.
    public List<Effect> reached(SourcePosition position) {
        return enter(SourceStage.FOLLOWING, Optional.of(position));
    }

    /// Records that a command from the source could not be applied.
    public List<Effect> torn() {
        return enter(SourceStage.TORN, position());
    }

    /// Records that the data approved for replacement was dropped before the first full sync completed.
    public List<Effect> emptied() {
        return enter(SourceStage.AWAITING, Optional.empty());
    }

    /// Completes the import and opens writes.
    public List<Effect> cutOver() {
        boolean isClosed = stage().flatMap(SourceStage::refusal).isPresent();
        return isClosed ? enter(SourceStage.CUT_OVER, Optional.empty()) : List.of();
    }

    private List<Effect> enter(SourceStage stage, Optional<SourcePosition> position) {
        return append(Optional.of(new SourceMark(stage, position, node.history.offset())));
    }

    private List<Effect> append(Optional<SourceMark> mark) {
        if (!node.isMaster()) {
            throw new IllegalStateException("only the master writes a marker, and this node is " + node.role());
        }
        HistoryMarker marker = node.history.marker().orElseThrow().with(mark);
        node.history.setOwnMarker(marker);
        node.mastership.applySourceStage(marker);
        return List.of(new Effect.AppendMarker(marker), new Effect.Notify(StatusEvent.WRITES));
    }
}
