package io.redisreplicaset.operator.torture;

/// The durability mode of the set under test.
enum Mode {
    /// No acknowledged write may be lost.
    QUORUM("Quorum"),
    /// No acknowledged write may be lost, however many nodes are killed at once, and recovery needs no approval.
    FSYNC("QuorumFsync"),
    /// Acknowledged writes may be lost within the [LossBound].
    ASYNC("Async");

    private final String word;

    Mode(String word) {
        this.word = word;
    }

    /// The value of `spec.durability`.
    String word() {
        return word;
    }
}
