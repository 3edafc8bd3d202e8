package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.List;
import java.util.Optional;

/// Tracks how up to date this node's data is: its epoch and replication offset. Also tracks whether the node may have
/// lost writes that it acknowledged.
final class LocalHistory {
    private final Optional<DataPosition> loadedPosition;
    private Optional<HistoryMarker> marker;
    private long offset;
    private Intactness intactness;
    private boolean isLost;
    private boolean wasIntactBeforeRefusal;
    private Optional<DataPosition> discarded = Optional.empty();

    // The epoch of the latest data that this process knows to be fsynced.
    private long storedEpoch;
    private long storedOffset;

    // The latest ancestry that this process has learned, and the epoch that it belongs to.
    private Ancestry ancestry = Ancestry.UNKNOWN;
    private long ancestryEpoch;

    LocalHistory(LoadedHistory loaded, boolean isIntact, long promisedEpochAtBoot) {
        marker = loaded.marker();
        offset = loaded.offset();
        loadedPosition = marker.map(last -> DataPosition.of(last, offset));
        intactness = new Intactness(isIntact, promisedEpochAtBoot, Long.MIN_VALUE);
    }

    Optional<HistoryMarker> marker() {
        return marker;
    }

    /// The epoch of the master that wrote this node's latest data; 0 for none.
    long epoch() {
        return marker.map(HistoryMarker::epoch).orElse(0L);
    }

    long rootEpoch() {
        return marker.map(HistoryMarker::rootEpoch).orElse(0L);
    }

    boolean isOfSource() {
        return marker.isPresent() && marker.get().beginsRelay();
    }

    List<String> voters() {
        return marker.map(HistoryMarker::voters).orElse(List.of());
    }

    int writeQuorum() {
        return marker.map(HistoryMarker::writeQuorum).orElse(0);
    }

    long offset() {
        return offset;
    }

    /// The position of the data, or else the one that it had when it was discarded.
    Optional<DataPosition> lastPosition() {
        return marker.map(last -> DataPosition.of(last, offset)).or(() -> discarded);
    }

    /// Whether this process started at `position`, and so does not know the mode in which that data was written.
    boolean wasLoadedAt(DataPosition position) {
        return loadedPosition.equals(Optional.of(position));
    }

    /// Whether this node's data provably has every write up to `other`.
    boolean contains(DataPosition other) {
        if (other.rootEpoch() != rootEpoch() || other.epoch() > epoch()) {
            return false;
        }
        return other.epoch() == epoch()
                ? other.offset() <= offset
                : ancestryEpoch >= epoch() && ancestry.contains(other.epoch(), other.offset());
    }

    boolean isIntact() {
        return intactness.isIntact();
    }

    void stored(long epoch, long endOffset) {
        storedEpoch = epoch;
        storedOffset = endOffset;
    }

    /// The replication offset up to which the data is fsynced; 0 if nothing from the current epoch is on disk yet.
    long storedOffset() {
        return storedEpoch == epoch() ? storedOffset : 0;
    }

    void advanceTo(long endOffset) {
        offset = endOffset;
        isLost = false;
    }

    /// Forgets this node's replication position, after its data was dropped or became inconsistent.
    ///
    /// @param promisedEpoch the highest epoch in which the node may have acknowledged writes
    /// @return whether there was a position to forget
    boolean discard(long promisedEpoch, long nowNanos) {
        if (marker.isEmpty() && offset == 0) {
            return false;
        }
        discarded = lastPosition();
        marker = Optional.empty();
        offset = 0;
        intactness = new Intactness(false, promisedEpoch, nowNanos);
        isLost = true;
        // Forget how much was fsynced. A full sync will replace the AOF, and the new data may end at a lower offset.
        stored(0, 0);
        wasIntactBeforeRefusal = false;
        return true;
    }

    /// Records that a command from the master failed here without changing data. The replication position stays
    /// valid, but this node's vote does not count in elections until it has caught up.
    void markCommandRefused(long promisedEpoch, long nowNanos) {
        wasIntactBeforeRefusal = holdsAllThatWasAcked();
        intactness = new Intactness(false, promisedEpoch, nowNanos);
    }

    boolean holdsAllThatWasAcked() {
        return isIntact() || wasIntactBeforeRefusal;
    }

    /// Whether the data has no valid replication position, for example after it was dropped for a full sync. Such
    /// data need not be saved.
    boolean isLost() {
        return isLost;
    }

    Ancestry ancestry() {
        return ancestryEpoch == epoch() ? ancestry : Ancestry.UNKNOWN;
    }

    void learnAncestry(long masterEpoch, Ancestry ofMaster) {
        if (masterEpoch > ancestryEpoch) {
            ancestryEpoch = masterEpoch;
            ancestry = ofMaster;
        }
    }

    /// Whether `master` provably has every replicated write that this node holds.
    boolean isContainedIn(HeartbeatAnswer master) {
        return epoch() == 0 || epoch() == master.epoch() || master.ancestry().contains(epoch(), offset);
    }

    void setOwnMarker(HistoryMarker own) {
        learnAncestry(own.epoch(), ancestry().continuedAt(epoch(), offset));
        isLost = false;
        marker = Optional.of(own);
        intactness.promoted();
    }

    /// Checks that the replication stream does not go back to an earlier epoch.
    ///
    /// @throws IllegalArgumentException if `next` has a lower epoch than this node's data
    void requireContinuedBy(HistoryMarker next, long atOffset) {
        if (next.epoch() < epoch()) {
            throw new IllegalArgumentException("marker at offset " + atOffset + ": expected an epoch of at least "
                    + epoch() + ", got " + next.epoch());
        }
    }

    /// Records that this node has applied the replication stream entry that announces an epoch.
    ///
    /// @throws IllegalArgumentException if that epoch is lower than the epoch of this node's data
    void applyMarker(HistoryMarker applied, long endOffset) {
        requireContinuedBy(applied, endOffset);
        marker = Optional.of(applied);
        advanceTo(endOffset);
    }

    boolean mayBeReplacedBy(Optional<HistoryMarker> snapshotMarker, long snapshotOffset) {
        long snapshotEpoch = snapshotMarker.map(HistoryMarker::epoch).orElse(0L);
        return FullSyncGuard.mayReplace(epoch(), offset, snapshotEpoch, snapshotOffset);
    }

    void onMasterOffset(long masterEpoch, long masterOffset, long askedAtNanos) {
        intactness.onMasterOffset(masterEpoch, masterOffset, askedAtNanos);
    }

    /// Checks whether this node has just recovered all acknowledged writes that it may have lost. If so, notifies
    /// `REPLICASET WATCH` clients.
    List<Effect> checkIntact() {
        return intactness.reached(epoch(), offset) ? List.of(new Notify(StatusEvent.INTACT)) : List.of();
    }
}
