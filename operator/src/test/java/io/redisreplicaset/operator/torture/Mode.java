package io.redisreplicaset.operator.torture;

/// What OK means for the set under test.
enum Mode {
    /// Nothing that was answered may be lost.
    QUORUM("Quorum"),
    /// The same however many are killed at once, and the set asks nobody.
    FSYNC("QuorumFsync"),
    /// Losses have bounds: [LossBound].
    ASYNC("Async");

    private final String word;

    Mode(String word) {
        this.word = word;
    }

    /// As in `spec.durability`.
    String word() {
        return word;
    }
}
