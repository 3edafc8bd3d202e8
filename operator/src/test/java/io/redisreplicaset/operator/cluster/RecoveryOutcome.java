package io.redisreplicaset.operator.cluster;

/// How a set comes back from a fault, as documented or as observed.
///
/// @param isBlocked whether the set waits for `allow-data-loss`
/// @param isReported whether the set reports a data loss
record RecoveryOutcome(boolean isBlocked, Loss loss, boolean isReported) {
    /// The acknowledged writes that are lost. Each constant includes the earlier ones.
    enum Loss {
        NOTHING,
        UNREPLICATED,
        UNSAVED,
        EVERYTHING
    }

    /// A documented loss is an upper bound, but must be reported even if no write happened to be lost.
    boolean allows(RecoveryOutcome observed) {
        return observed.isBlocked == isBlocked
                && observed.isReported == isReported
                && observed.loss.compareTo(loss) <= 0;
    }

    @Override
    public String toString() {
        return (isBlocked ? "Blocked, " : "") + "lost " + RecoveryCell.slug(loss.name())
                + (isReported ? ", DataLost" : ", no DataLost");
    }
}
