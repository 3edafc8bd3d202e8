package io.redisreplicaset.operator.sim;

/// Thrown when an invariant of the simulation is violated.
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final transient Rules.Rule rule;

    Violation(Rules.Rule rule, String what) {
        super(rule + ": " + what);
        this.rule = rule;
    }

    Rules.Rule rule() {
        return rule;
    }
}
