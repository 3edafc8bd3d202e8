package io.redisreplicaset.operator.profile;

/// The state of one data node, used to decide when to send it new settings and passwords.
///
/// @param isUpToDate whether the data node runs the desired pod revision
/// @param serial the configuration version that it last reported; 0 if it has reported none, or is testing a change
public record ProfileNode(String name, State state, boolean isMaster, boolean isUpToDate, long serial) {
    public enum State {
        ANSWERS,

        /// The operator cannot reach the data node, but clients may still be routed to it.
        OUT_OF_REACH,

        /// The data node serves no clients, and may come back with outdated settings and passwords.
        DOWN,

        /// The data node is crash-looping, possibly because of an invalid setting in the stored configuration.
        REFUSES_TO_RUN
    }

    boolean answers() {
        return state == State.ANSWERS;
    }

    boolean mayServe() {
        return answers() || state == State.OUT_OF_REACH;
    }
}
