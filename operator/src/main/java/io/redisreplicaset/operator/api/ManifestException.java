package io.redisreplicaset.operator.api;

import org.yaml.snakeyaml.error.Mark;

/// Ends the reading of a manifest at an error that leaves nothing to validate.
final class ManifestException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;

    ManifestException(String place, String wanted, String got) {
        problem = new Problem(place, wanted, got);
    }

    ManifestException(Mark at, String wanted, String got) {
        this("line " + (at.getLine() + 1) + ", column " + (at.getColumn() + 1), wanted, got);
    }

    Problem problem() {
        return problem;
    }
}
