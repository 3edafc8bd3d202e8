package io.redisreplicaset.datanode.membership;

import java.util.List;

/// Tracks whether the data of the last full sync, from a member or from an import's source, is on disk.
///
/// Such data may have been on another disk for years, but it is no change that a save point counts. So it is saved at
/// once, and until then this data node does not replace the earlier copy: as a replica it is not ready, as a master it
/// begins no cut-over, and its status keeps the operator from giving up a volume. It still acknowledges writes and
/// votes, so that a slow disk causes no outage.
public final class ReceivedCopy {
    private long latest;
    private boolean awaitsSave;

    ReceivedCopy() {}

    /// Records that a full sync has replaced the data.
    public List<Effect> loaded() {
        latest++;
        awaitsSave = true;
        return List.of(new Effect.SaveCopy(latest));
    }

    /// Completes an [Effect.SaveCopy]. The save of a copy that has been replaced since does not count.
    public void saved(long number) {
        awaitsSave &= number != latest;
    }

    public boolean awaitsSave() {
        return awaitsSave;
    }
}
