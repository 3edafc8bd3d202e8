package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.Notify;
import java.util.List;
import java.util.Optional;

/// Which history this node's data is, how far it goes, and whether it is all that the node ever acked.
final class HeldHistory {
    private Optional<HistoryMarker> marker;
    private long offset;
    private Intactness intactness;
    private boolean isLost;
    private boolean hasFallenShort;

    // What this process has seen fsynced.
    private long storedEpoch;
    private long storedOffset;

    HeldHistory(LoadedHistory loaded, boolean isIntact, long promisedEpochAtBoot) {
        marker = loaded.marker();
        offset = loaded.offset();
        intactness = new Intactness(isIntact, promisedEpochAtBoot, Long.MIN_VALUE);
    }

    Optional<HistoryMarker> marker() {
        return marker;
    }

    /// That of the last marker applied; 0 for none.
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

    /// How far the disk has this history; 0 where it lacks even the marker.
    long storedOffset() {
        return storedEpoch == epoch() ? storedOffset : 0;
    }

    void reaches(long endOffset) {
        offset = endOffset;
        isLost = false;
    }

    /// What is in the data, if anything, is this history no more.
    ///
    /// @param promisedEpoch the node may have acked in epochs up to this one
    /// @return whether there was anything to lose
    boolean giveUp(long promisedEpoch, long nowNanos) {
        if (marker.isEmpty() && offset == 0) {
            return false;
        }
        marker = Optional.empty();
        offset = 0;
        intactness = new Intactness(false, promisedEpoch, nowNanos);
        isLost = true;
        // The copy that comes may hold less than the file that it will replace.
        stored(0, 0);
        hasFallenShort = false;
        return true;
    }

    /// The next command of this history was refused here, and has changed nothing. The data stay what they are said to
    /// be, but the node is intact only once it has got past that command.
    void fallShort(long promisedEpoch, long nowNanos) {
        hasFallenShort = holdsAllThatWasAcked();
        intactness = new Intactness(false, promisedEpoch, nowNanos);
    }

    boolean holdsAllThatWasAcked() {
        return isIntact() || hasFallenShort;
    }

    /// It was given up, and nothing has come in its place: whatever the data may be, nobody needs to spare it.
    boolean isLost() {
        return isLost;
    }

    void isPromotedUnder(HistoryMarker own) {
        isLost = false;
        marker = Optional.of(own);
        intactness.promoted();
    }

    /// @throws IllegalArgumentException where the marker cannot continue this history
    void requireContinuedBy(HistoryMarker next, long atOffset) {
        if (next.epoch() < epoch()) {
            throw new IllegalArgumentException("marker at offset " + atOffset + ": wanted an epoch of at least "
                    + epoch() + ", got " + next.epoch());
        }
    }

    /// @throws IllegalArgumentException where the marker cannot continue this history
    void takes(HistoryMarker applied, long endOffset) {
        requireContinuedBy(applied, endOffset);
        marker = Optional.of(applied);
        reaches(endOffset);
    }

    boolean mayBeReplacedBy(Optional<HistoryMarker> snapshotMarker, long snapshotOffset) {
        long snapshotEpoch = snapshotMarker.map(HistoryMarker::epoch).orElse(0L);
        return FullSyncGuard.mayReplace(epoch(), offset, snapshotEpoch, snapshotOffset);
    }

    void masterTold(long masterEpoch, long masterOffset, long askedAtNanos) {
        intactness.heardMaster(masterEpoch, masterOffset, askedAtNanos);
    }

    /// Tells watchers where the present position has just proved this node intact.
    List<Effect> noteIntactness() {
        return intactness.reached(epoch(), offset) ? List.of(new Notify(StatusEvent.INTACT)) : List.of();
    }
}
