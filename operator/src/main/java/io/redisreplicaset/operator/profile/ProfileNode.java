package io.redisreplicaset.operator.profile;

/// What is known of one node that exists.
///
/// @param isUpToDate the node was made from the wanted revision
/// @param serial of the profile that the node last said it has; 0 where it has not said, or has one on trial
public record ProfileNode(String name, State state, boolean isMaster, boolean isUpToDate, long serial) {
    public enum State {
        ANSWERS,

        /// Clients may be led to the node, but the coordinator gets nowhere with it.
        OUT_OF_REACH,

        /// The node serves nobody, and may come back with an earlier profile.
        DOWN,

        /// The node ends at each start, perhaps because of the profile.
        REFUSES_TO_RUN
    }

    boolean answers() {
        return state == State.ANSWERS;
    }

    boolean mayServe() {
        return answers() || state == State.OUT_OF_REACH;
    }
}
