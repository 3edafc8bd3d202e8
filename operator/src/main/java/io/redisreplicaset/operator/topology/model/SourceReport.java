package io.redisreplicaset.operator.topology.model;

/// The master's report on importing data from an external Redis server. The cut-over is the final step, which moves
/// writes to this replica set. See `docs/development/node-protocol.md` for the values.
///
/// @param isSettled whether `stage` would survive a failover
/// @param token identifies the external server's address and credentials that the master has; empty for none
/// @param error empty if there is no error
/// @param lagSeconds rounded coarsely, because each change causes a status write
/// @param cutoverKind the requested mode of the current cut-over; empty if there is none
/// @param note why the cut-over is waiting or has failed, or its result
/// @param dataName the ID of the current data, which a user must quote to discard it
/// @param mayFailBack whether the set has yielded, and can follow its successor by partial resync
public record SourceReport(
        Stage stage,
        boolean isSettled,
        String token,
        Link link,
        String error,
        long lagSeconds,
        Cutover cutover,
        String cutoverKind,
        String note,
        String dataName,
        boolean mayFailBack,
        SourceRecord record,
        SourceOutlook outlook) {
    /// The report of a data node that takes part in no import.
    public static final SourceReport NONE = withoutStage(SourceRecord.NONE);

    public static SourceReport withoutStage(SourceRecord record) {
        return withoutStage(record, "", SourceOutlook.NONE);
    }

    private static SourceReport withoutStage(SourceRecord record, String dataName, SourceOutlook outlook) {
        return new SourceReport(
                Stage.NONE, false, "", Link.NONE, "", 0, Cutover.NONE, "", "", dataName, false, record, outlook);
    }

    /// The report of a master that has the same data, but no record of an import.
    public SourceReport withoutImport() {
        return withoutStage(new SourceRecord(record.isKept(), "", "", "", "", ""), dataName, outlook);
    }

    public SourceReport withSettled(boolean settled) {
        return new SourceReport(
                stage,
                settled,
                token,
                link,
                error,
                lagSeconds,
                cutover,
                cutoverKind,
                note,
                dataName,
                mayFailBack,
                record,
                outlook);
    }

    /// Whether the source accepts no more writes, and this set is not about to take them over.
    public boolean isSourceClosed() {
        return stage.hasCopy()
                && outlook.closure() != SourceOutlook.Closure.NONE
                && (cutover == Cutover.NONE || cutover == Cutover.FAILED);
    }

    /// Whether the master replicates from its source, or is connecting and has not failed yet.
    boolean isFollowing() {
        return stage != Stage.YIELDED && !token.isEmpty() && error.isEmpty() && link != Link.DIVERGED;
    }

    /// How far the import from an external Redis server has progressed. The stage is recorded in the replication
    /// stream.
    public enum Stage {
        NONE,
        AWAITING,
        FOLLOWING,
        TORN,
        CUT_OVER,
        YIELDED;

        public boolean isReadOnly() {
            return this != NONE && this != CUT_OVER;
        }

        /// Whether the set's data is a copy of the source's.
        public boolean hasCopy() {
            return this == FOLLOWING || this == TORN;
        }
    }

    public enum Link {
        NONE,
        DOWN,
        SYNC,
        UP,
        DIVERGED
    }

    public enum Cutover {
        NONE,
        WAITING,
        HOLDING,
        FENCING,
        FAILED
    }
}
