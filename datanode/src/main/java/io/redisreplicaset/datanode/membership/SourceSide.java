package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state machine for importing data from an external Redis server. Each change of stage is replicated like an
/// ordinary write, so it does not affect elections.
public final class SourceSide {
    private final NodeState node;

    SourceSide(NodeState node) {
        this.node = node;
    }

    /// The current stage of a data import into or out of this replica set; empty if there is no import.
    public Optional<SourceStage> stage() {
        return mark().map(SourceMark::stage);
    }

    private Optional<SourceMark> mark() {
        return node.history.marker().flatMap(HistoryMarker::source);
    }

    /// How far this node has imported the external Redis server's data, as that server's replication ID and offset.
    public Optional<SourcePosition> position() {
        return node.history.marker().flatMap(marker -> marker.sourcePosition(node.history.offset()));
    }

    /// Whether the master is forwarding the replication stream of an external server that it imports. It must then
    /// add nothing to the stream, because replicas compute the external offset by counting bytes.
    public boolean isRelaying() {
        return node.history.isOfSource();
    }

    /// Whether the current stage of the data import has been replicated to a quorum, so that it survives any failover.
    public boolean isStageCommitted() {
        return mark().filter(mark -> committedOffset() > mark.startOffset()).isPresent();
    }

    public long committedOffset() {
        return node.mastership.committedOffset();
    }

    /// Says how many voters are missing, if too few answer this master's heartbeats to commit anything.
    public Optional<String> quorumShortfall(long nowNanos) {
        long replicas = node.peers.answersSince(nowNanos - node.config.detectionTimeoutNanos()).stream()
                .filter(peer -> peer.role().equals(Role.REPLICA.word()) && peer.epoch() == node.epoch())
                .map(HeartbeatAnswer::nodeId)
                .filter(node.history.voters()::contains)
                .distinct()
                .count();
        int needed = node.history.writeQuorum();
        return replicas + 1 >= needed
                ? Optional.empty()
                : Optional.of("it needs " + needed + " data nodes and reaches " + (replicas + 1));
    }

    public String setId() {
        return node.config.setId();
    }

    /// This data node's name without its ordinal.
    public String setName() {
        return node.config.name().replaceFirst("(?<=.)-[0-9]+$", "");
    }

    /// The epoch in which this node is master; 0 if it is not the master.
    public long masterEpoch() {
        return node.isMaster() ? node.epoch() : 0;
    }

    /// Whether this master may connect to the external server that it imports from.
    ///
    /// This master's replicas must connect first, because they cannot do so while the external RDB loads. Otherwise
    /// they would report this master to the operator as unreachable, causing repeated failovers.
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

    // ---- Handling commands that begin or end an import, or yield writes

    /// Returns an error unless this node is the master of the given replica set and epoch.
    public Optional<Refused> refusal(String setId, long epoch) {
        return node.config
                .refusalOf(setId)
                .or(() -> masterEpoch() == epoch ? Optional.empty() : Optional.of(notMaster()));
    }

    private Refused notMaster() {
        return new Refused("NOTMASTER This node is " + node.role().word() + " of epoch " + node.epoch());
    }

    /// Starts importing from an external Redis server. Client writes are rejected from now on, and a full sync from
    /// that server will replace the data.
    ///
    /// @param isPermitted whether a user has approved replacing this exact data set
    public Outcome begin(boolean holdsData, boolean isPermitted) {
        if (!isPermitted && stage().filter(SourceStage::needsSource).isPresent()) {
            return new Accepted(List.of());
        }
        // An import overwrites all data, so it needs the user's approval if the replica set is in use. That is the case
        // if it has keys or has completed an earlier import.
        if (!isPermitted && (holdsData || stage().isPresent())) {
            return new Refused("HOLDSDATA This set is in use, and replacing its data has not been approved");
        }
        List<Effect> effects = new ArrayList<>();
        if (stage().filter(SourceStage::needsSource).isEmpty()) {
            // Disconnect all clients before importing. A client blocked in BLPOP would otherwise pop an element from
            // the imported data.
            effects.add(new Effect.DropClients(SourceStage.AWAITING.refusal().orElseThrow()));
        }
        effects.addAll(enter(SourceStage.AWAITING, Optional.empty()));
        return new Accepted(effects);
    }

    /// Clears the state of an import from an external server. This is allowed only before the first full sync, or
    /// after the import has completed.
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

    /// Returns an error unless this is the master of a set that could give up its writes, or has done so.
    public Optional<Refused> refusalToYield() {
        if (!node.isMaster()) {
            return Optional.of(notMaster());
        }
        return stage().filter(SourceStage::needsSource).map(_ -> new Refused("ERR This set follows a source itself"));
    }

    /// Makes this replica set permanently read-only, so that another one that is importing its data can take over
    /// the writes. Requires that there is no [#refusalToYield].
    public List<Effect> yieldWrites() {
        return hasYielded() ? List.of() : enter(SourceStage.YIELDED, Optional.empty());
    }

    /// Whether this is the master of a set that another one has taken over from, or is about to.
    public boolean hasYielded() {
        return node.isMaster() && stage().equals(Optional.of(SourceStage.YIELDED));
    }

    /// Starts to follow the set that took over, which had this set's data at `position` of its stream.
    public List<Effect> failBack(SourcePosition position) {
        // A client blocked in BLPOP would otherwise pop an element that the source has pushed.
        List<Effect> effects = new ArrayList<>(
                List.of(new Effect.DropClients(SourceStage.FOLLOWING.refusal().orElseThrow())));
        effects.addAll(reached(position));
        return effects;
    }

    // ---- Handling events from the replication link to the external server

    /// Tells the replicas that the import has reached `position` in the external server's replication stream. The
    /// message also serves as a keepalive.
    public List<Effect> reached(SourcePosition position) {
        return enter(SourceStage.FOLLOWING, Optional.of(position));
    }

    /// Records that a command from the external server being imported failed on this node, so a new full sync is
    /// needed.
    public List<Effect> torn() {
        return enter(SourceStage.TORN, position());
    }

    /// Records that this node has dropped its old data, as the user approved, while the first full sync from the
    /// external server is still incomplete.
    public List<Effect> emptied() {
        return enter(SourceStage.AWAITING, Optional.empty());
    }

    /// Completes the import from an external Redis server, and starts accepting client writes.
    public List<Effect> cutOver() {
        return isClosed() ? enter(SourceStage.CUT_OVER, Optional.empty()) : List.of();
    }

    /// Whether the stage makes this replica set read-only.
    public boolean isClosed() {
        return stage().flatMap(SourceStage::refusal).isPresent();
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
