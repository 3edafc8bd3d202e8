package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.List;
import java.util.Optional;

/// The epoch and offset of this node's data, and whether it still includes every write that the node acknowledged.
final class LocalHistory {
    private Optional<HistoryMarker> marker;
    private long offset;
    private Intactness intactness;
    private boolean isLost;
    private boolean wasIntactBeforeRefusal;

    // The epoch and offset that this process knows to be fsynced.
    private long storedEpoch;
    private long storedOffset;

    LocalHistory(LoadedHistory loaded, boolean isIntact, long promisedEpochAtBoot) {
        marker = loaded.marker();
        offset = loaded.offset();
        intactness = new Intactness(isIntact, promisedEpochAtBoot, Long.MIN_VALUE);
    }

    Optional<HistoryMarker> marker() {
        return marker;
    }

    /// The epoch of the last marker applied; 0 for none.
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

    boolean isIntact() {
        return intactness.isIntact();
    }

    void stored(long epoch, long endOffset) {
        storedEpoch = epoch;
        storedOffset = endOffset;
    }

    /// The fsynced offset in the current epoch; 0 if not even the epoch's marker is on disk.
    long storedOffset() {
        return storedEpoch == epoch() ? storedOffset : 0;
    }

    void advanceTo(long endOffset) {
        offset = endOffset;
        isLost = false;
    }

    /// Resets the epoch and offset, because the data no longer matches them.
    ///
    /// @param promisedEpoch the highest epoch in which the node may have acked writes
    /// @return whether there was a position to reset
    boolean discard(long promisedEpoch, long nowNanos) {
        if (marker.isEmpty() && offset == 0) {
            return false;
        }
        marker = Optional.empty();
        offset = 0;
        intactness = new Intactness(false, promisedEpoch, nowNanos);
        isLost = true;
        // Reset the fsynced position: the coming full sync may end at a lower offset than the AOF that it replaces.
        stored(0, 0);
        wasIntactBeforeRefusal = false;
        return true;
    }

    /// Records that a replicated command failed without changing data. The epoch and offset stay valid, but the
    /// node does not count in elections until it gets past that command.
    void markCommandRefused(long promisedEpoch, long nowNanos) {
        wasIntactBeforeRefusal = holdsAllThatWasAcked();
        intactness = new Intactness(false, promisedEpoch, nowNanos);
    }

    boolean holdsAllThatWasAcked() {
        return isIntact() || wasIntactBeforeRefusal;
    }

    /// Whether the replication position was discarded and not yet replaced, so the data need not be preserved.
    boolean isLost() {
        return isLost;
    }

    void setOwnMarker(HistoryMarker own) {
        isLost = false;
        marker = Optional.of(own);
        intactness.promoted();
    }

    /// @throws IllegalArgumentException if the marker's epoch is lower than the data's
    void requireContinuedBy(HistoryMarker next, long atOffset) {
        if (next.epoch() < epoch()) {
            throw new IllegalArgumentException("marker at offset " + atOffset + ": expected an epoch of at least "
                    + epoch() + ", got " + next.epoch());
        }
    }

    /// @throws IllegalArgumentException if the marker's epoch is lower than the data's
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

    /// Notifies `REPLICASET WATCH` clients if the current offset has just proved that this node holds all writes it
    /// acked.
    List<Effect> checkIntact() {
        return intactness.reached(epoch(), offset) ? List.of(new Notify(StatusEvent.INTACT)) : List.of();
    }
}
