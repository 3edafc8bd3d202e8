package io.redisreplicaset.operator.topology;

/// What a master says of its set's source. The page of the node protocol says what each word means.
///
/// @param isSettled every later master will be in this stage too
/// @param token of the access that it was given; empty for none
/// @param error empty where nothing is amiss
/// @param lagSeconds in coarse steps: each of them is written to the set's resource
/// @param cutoverKind the word with which the attempt was asked for; empty without one
/// @param note what the cut-over waits for, why it has failed, or how it went
/// @param dataName by which a person gives up the data that it holds now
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
        String dataName) {
    /// Of a node that is no master.
    public static final SourceReport NONE =
            new SourceReport(Stage.NONE, false, "", Link.NONE, "", 0, Cutover.NONE, "", "", "");

    /// What stands in the set's history.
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
