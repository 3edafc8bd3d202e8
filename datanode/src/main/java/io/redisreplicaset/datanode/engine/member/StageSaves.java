package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.snapshot.Saves;
import io.redisreplicaset.datanode.membership.SourceStage;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Saves a member's data when a cut-over opens or closes its set for writes.
///
/// The stage of an import is stored with the data, but is no change that a save point counts. Without this save, a
/// restart would undo the cut-over and lose the source's last writes.
final class StageSaves {
    private boolean isReadOnly;
    private BooleanSupplier isOnDisk = () -> true;

    /// Records the stage that was loaded from disk.
    void booted(Optional<SourceStage> stage) {
        isReadOnly = rejectsWrites(stage);
    }

    void track(Optional<SourceStage> stage, Saves saves) {
        if (rejectsWrites(stage) == isReadOnly) {
            return;
        }
        isReadOnly = !isReadOnly;
        // The start of an import is saved with its full sync.
        if (stage.filter(SourceStage::needsSource).isEmpty()) {
            isOnDisk = saves.saveSoon();
        }
    }

    /// Whether a cut-over to this set has yet to happen, or to reach this member's disk.
    boolean awaitsCutover() {
        return isReadOnly || !isOnDisk.getAsBoolean();
    }

    private static boolean rejectsWrites(Optional<SourceStage> stage) {
        return stage.flatMap(SourceStage::refusal).isPresent();
    }
}
