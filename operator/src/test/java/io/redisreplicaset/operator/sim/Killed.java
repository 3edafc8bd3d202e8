package io.redisreplicaset.operator.sim;

/// Aborts the current event-loop iteration of a killed process.
final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;

    Killed() {
        super("killed", null, false, false);
    }
}
