package io.redisreplicaset.datanode.replication;

/// The answer to a [PsyncRequest].
public sealed interface PsyncVerdict {
    /// Partial sync: send the stream from `fromOffset`, under the current replication id.
    record Resume(long fromOffset) implements PsyncVerdict {}

    /// Send a snapshot first.
    record FullSync(Reason why) implements PsyncVerdict {}

    /// Why a partial sync is impossible. The text is logged.
    enum Reason {
        ASKED_FOR_EVERYTHING("NoHistory", "the replica has no replication ID to resume from"),
        UNKNOWN_HISTORY(
                "UnknownHistory", "the replica's replication ID matches neither the current nor the previous one"),
        PAST_THE_FORK("Diverged", "the replica's offset is past the end of the previous replication ID"),
        NO_BACKLOG("NoBacklog", "there is no replication backlog"),
        FALLEN_BEHIND("BacklogExceeded", "the requested offset is no longer in the backlog"),
        AHEAD_OF_US("AheadOfUpstream", "the requested offset is ahead of this node"),
        FIELDS_EXPIRED("FieldTtls", "the requested range uses hash field TTLs, which the replica may not support"),
        DATA_TYPE("DataType", "the requested range uses a data type that the replica may not support");

        private final String word;
        private final String sentence;

        Reason(String word, String sentence) {
            this.word = word;
            this.sentence = sentence;
        }

        /// The name in the status and in metrics.
        public String word() {
            return word;
        }

        public String sentence() {
            return sentence;
        }
    }
}
