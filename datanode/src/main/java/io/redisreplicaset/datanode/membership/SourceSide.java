package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// This node's set as the copy of a server outside: which stage it is in, and who may change that. A change is a marker
/// of the present epoch, and so a part of the history like any write: elections and promises know nothing of it.
public final class SourceSide {
    private final NodeState node;

    SourceSide(NodeState node) {
        this.node = node;
    }

    /// Empty for a set that has nothing to do with a source.
    public Optional<SourceStage> stage() {
        return mark().map(SourceMark::stage);
    }

    private Optional<SourceMark> mark() {
        return node.history.marker().flatMap(HistoryMarker::source);
    }

    /// Where in the source the data stand.
    public Optional<SourcePosition> position() {
        return node.history.marker().flatMap(marker -> marker.sourcePosition(node.history.offset()));
    }

    /// Whether the history is the source's now: a byte that the master added by itself would shift the position.
    public boolean isRelaying() {
        return node.history.isOfSource();
    }

    /// Whether enough voters hold the last marker for every later master to have it.
    public boolean isSettled() {
        return mark().filter(mark -> committedOffset() > mark.startOffset()).isPresent();
    }

    public long committedOffset() {
        return node.mastership.committedOffset();
    }

    /// The epoch in which this node is the master; 0 where it is not.
    public long masterEpoch() {
        return node.isMaster() ? node.epoch() : 0;
    }

    /// Whether this node is to have a link to the source. While it takes a copy it serves none: replicas that had not
    /// attached before would find it dead, and so would be each master after it.
    public boolean mayLink() {
        boolean isFollowed = node.mastership.committedEpoch() == node.epoch()
                || node.history.voters().size() <= 2;
        return node.isMaster()
                && isFollowed
                && stage().filter(SourceStage::needsSource).isPresent();
    }

    /// The history stands still for a switchover.
    public boolean isPaused() {
        return node.mastership.isPaused();
    }

    // ------------------------------------------------------------------ commands

    /// Why this node is not the one to be told about the source; empty where it is.
    public Optional<Refused> refusal(String setId, long epoch) {
        return node.config
                .refusalOf(setId)
                .or(() -> masterEpoch() == epoch ? Optional.empty() : Optional.of(notMaster()));
    }

    private Refused notMaster() {
        return new Refused("NOTMASTER This node is " + node.role().word() + " of epoch " + node.epoch());
    }

    /// Closes writes, and lets the first copy of the source replace the data.
    ///
    /// @param isPermitted a person has given this very data up
    public Outcome begin(boolean holdsData, boolean isPermitted) {
        if (!isPermitted && stage().filter(SourceStage::needsSource).isPresent()) {
            return new Accepted(List.of());
        }
        // An empty set that was cut over is in use, too.
        if (!isPermitted && (holdsData || stage().isPresent())) {
            return new Refused("HOLDSDATA This set is in use, and nobody has allowed to replace its data");
        }
        List<Effect> effects = new ArrayList<>();
        if (stage().filter(SourceStage::needsSource).isEmpty()) {
            // One who waits for a list would take an element that the source has pushed.
            effects.add(new Effect.DropClients(SourceStage.AWAITING.refusal().orElseThrow()));
        }
        effects.addAll(enter(SourceStage.AWAITING, Optional.empty()));
        return new Accepted(effects);
    }

    /// Forgets a source that has no part in what clients may do: nothing came of it yet, or it was left.
    public Outcome end() {
        if (stage().isEmpty()) {
            return new Accepted(List.of());
        }
        SourceStage stage = stage().orElseThrow();
        return switch (stage) {
            case AWAITING, CUT_OVER -> new Accepted(append(Optional.empty()));
            case FOLLOWING, TORN, YIELDED ->
                new Refused("ERR This set is " + stage.word() + ": only a cut-over opens its writes");
        };
    }

    /// Closes writes for good, for a set that has followed this one.
    /// @param isFollowed a replica that is no member is attached: without one, nobody could take the writes over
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

    // ------------------------------------------------------------------ what the link brings

    /// The data are those of the source at that position; or they still are, and the history is to show life.
    public List<Effect> reached(SourcePosition position) {
        return enter(SourceStage.FOLLOWING, Optional.of(position));
    }

    /// The next command of the source can't be applied.
    public List<Effect> torn() {
        return enter(SourceStage.TORN, position());
    }

    /// The data that a person gave up are gone before the first copy has come.
    public List<Effect> emptied() {
        return enter(SourceStage.AWAITING, Optional.empty());
    }

    /// Opens writes.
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
        node.history.isPromotedUnder(marker);
        node.mastership.obey(marker);
        return List.of(new Effect.AppendMarker(marker), new Effect.Notify(StatusEvent.WRITES));
    }
}
