package io.redisreplicaset.datanode.membership;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The operator's permission for `voters` to elect one of themselves in an epoch below `limit`. The operator's own
/// next epoch is above `limit`, so its `FENCE` revokes the permit, unless it brings the next one.
///
/// @param durability the `replicaset-durability` that a holder must run, because the operator elects by that mode
/// @param isSuspended whether the holder casts no votes, because the set is paused
public record Permit(long limit, String durability, List<String> voters, boolean isSuspended) {
    public Permit {
        IdentifierRules.requireEpoch(limit);
        voters = List.copyOf(voters);
        voters.forEach(IdentifierRules::requireNodeId);
    }

    public String text() {
        return limit + " " + durability + " " + String.join(",", voters) + " " + isSuspended;
    }

    /// @throws IllegalArgumentException unless `text` is from [#text]
    public static Permit parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < 4) {
            throw new IllegalArgumentException(
                    "permit: expected 'limit durability voters suspended', got '" + text + "'");
        }
        return new Permit(
                Long.parseLong(words[0]), words[1], List.of(words[2].split(",", -1)), Boolean.parseBoolean(words[3]));
    }

    boolean isFor(List<String> nodeIds) {
        return Set.copyOf(voters).equals(Set.copyOf(nodeIds));
    }

    int majority() {
        return voters.size() / 2 + 1;
    }

    Optional<Ballot.Grant> asGrant() {
        return isSuspended ? Optional.empty() : Optional.of(new Ballot.Grant(limit, durability, voters));
    }

    Permit suspended() {
        return new Permit(limit, durability, voters, true);
    }
}
