package io.redisreplicaset.operator.topology.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The voters, and the write quorum: how many of them, including the master, must hold a write to commit it.
public record VoterGroup(List<Voter> voters, int writeQuorum) {
    /// The set has no voters yet.
    public static final VoterGroup NONE = new VoterGroup(List.of(), 0);

    public VoterGroup {
        voters = List.copyOf(voters);
        if (writeQuorum > voters.size() || (writeQuorum < 1 && !voters.isEmpty())) {
            throw new IllegalArgumentException(
                    "writeQuorum: expected 1 to " + voters.size() + " (the voters), got " + writeQuorum);
        }
    }

    public int size() {
        return voters.size();
    }

    public boolean isEmpty() {
        return voters.isEmpty();
    }

    public int majority() {
        return size() / 2 + 1;
    }

    /// Returns the smallest number of voters that is guaranteed to overlap every write quorum.
    public int electionQuorum() {
        return size() - writeQuorum + 1;
    }

    public Set<String> nodeIds() {
        return voters.stream().map(Voter::nodeId).collect(Collectors.toUnmodifiableSet());
    }

    public boolean contains(String nodeId) {
        for (Voter voter : voters) {
            if (voter.nodeId().equals(nodeId)) {
                return true;
            }
        }
        return false;
    }

    public Optional<Voter> named(String name) {
        for (Voter voter : voters) {
            if (voter.name().equals(name)) {
                return Optional.of(voter);
            }
        }
        return Optional.empty();
    }

    /// Returns a copy with the missing names of voting nodes filled in, by matching their node IDs against the
    /// observed data nodes.
    VoterGroup withNames(ObservedSet observed) {
        return new VoterGroup(
                voters.stream()
                        .map(voter -> voter.isNamed() ? voter : observed.voterOf(voter.nodeId()))
                        .toList(),
                writeQuorum);
    }

    /// Whether both groups have the same write quorum and the same voters, in any order.
    public boolean isSameAs(VoterGroup other) {
        return writeQuorum == other.writeQuorum
                && (voters.equals(other.voters) || nodeIds().equals(other.nodeIds()));
    }
}
