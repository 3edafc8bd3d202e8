package io.redisreplicaset.datanode.membership;

import java.util.List;
import java.util.Optional;

/// The election state in the heartbeat replies of a data node that has a [Permit], or is a stalled master. Ballots are
/// the only messages of a [SelfElection].
///
/// @param priority `replica-priority`
/// @param candidate the node ID of the candidate that has its promise on disk; empty if the operator has it, or none
/// @param grant present if the sender is a master or has had no master for 2.5 detection timeouts, and neither it nor
///     a peer that it receives heartbeats from is suspended
public record Ballot(Stance stance, long historyEpoch, long priority, String candidate, Optional<Grant> grant) {
    private static final int WORDS = 4;
    private static final int WORDS_WITH_GRANT = 6;
    private static final String NO_CANDIDATE = "-";

    public enum Stance {
        /// A master that reaches a majority and completes writes.
        SERVING,
        /// A master that reaches a majority, but is in a [WriteStall].
        STALLED,
        /// Any other master, or a data node that cannot vote.
        ABSTAINING,
        /// A data node that does not vote because its permit is suspended.
        SUSPENDED,
        /// An intact voter that has recently heard a master.
        CONTENT,
        /// An intact voter that wants an election: the pre-vote.
        WILLING;

        boolean canVote() {
            return this == CONTENT || this == WILLING;
        }
    }

    /// The terms of a [Permit], as a peer or `FENCE` passes them on.
    ///
    /// @param voters empty from release 0.4.0, whose master means the voters of its own epoch
    public record Grant(long limit, String durability, List<String> voters) {
        public Grant {
            voters = List.copyOf(voters);
        }

        private String text() {
            return limit + " " + durability + (voters.isEmpty() ? "" : " " + String.join(",", voters));
        }

        private static Grant parse(String[] words) {
            List<String> voters =
                    words.length > WORDS_WITH_GRANT ? List.of(words[WORDS_WITH_GRANT].split(",", -1)) : List.of();
            return new Grant(Long.parseLong(words[4]), words[5], voters);
        }
    }

    public Ballot(Stance stance, long historyEpoch, long priority, String candidate) {
        this(stance, historyEpoch, priority, candidate, Optional.empty());
    }

    public String text() {
        return stance + " " + historyEpoch + " " + priority + " " + (candidate.isEmpty() ? NO_CANDIDATE : candidate)
                + grant.map(terms -> " " + terms.text()).orElse("");
    }

    /// Parses [#text]. A ballot that this release does not understand counts as none, and further words are ignored.
    public static Optional<Ballot> parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < WORDS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Ballot(
                    Stance.valueOf(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    words[3].equals(NO_CANDIDATE) ? "" : words[3],
                    words.length < WORDS_WITH_GRANT ? Optional.empty() : Optional.of(Grant.parse(words))));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
