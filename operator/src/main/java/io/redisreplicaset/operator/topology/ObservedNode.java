package io.redisreplicaset.operator.topology;

import io.redisreplicaset.operator.api.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// All that the coordinator knows of one node that exists: of its pod or process, and of what it says.
///
/// @param address empty while it has none
/// @param deleting somebody asked for its end
/// @param readySince since when the coordinator has seen it ready without a break; empty where it is not, or where
/// the machine under it is known to be unreachable
/// @param seenSince when the coordinator first saw this incarnation of it
/// @param restarted its process is another than the one that was made master
/// @param label what its role label says
/// @param status its last answer, or why there is none
/// @param refusal the last command that it refused
/// @param trouble why it does not run; empty where it does, or is on its way
public record ObservedNode(
        String name,
        Optional<Address> address,
        boolean deleting,
        Optional<Instant> readySince,
        Instant seenSince,
        boolean restarted,
        String revision,
        Optional<NodeRole> label,
        Fact<NodeStatus> status,
        Optional<Refusal> refusal,
        Optional<Trouble> trouble) {
    /// The same node with another answer.
    public ObservedNode saying(Fact<NodeStatus> answer) {
        return new ObservedNode(
                name, address, deleting, readySince, seenSince, restarted, revision, label, answer, refusal, trouble);
    }

    public boolean isReady() {
        return readySince.isPresent();
    }

    /// Its status, where that is not older than `maxAge`. Shells ask again well before that.
    public Optional<NodeStatus> freshStatus(Instant now, Duration maxAge) {
        return status.since(now.minus(maxAge));
    }

    /// That disk, as far as it is known.
    public boolean isDisk(String nodeId) {
        return status.known().filter(known -> known.nodeId().equals(nodeId)).isPresent();
    }

    /// It does not take its configuration, most likely; the next one would not either.
    public boolean refusesToRun() {
        return trouble.filter(Trouble::isRefusal).isPresent();
    }

    public boolean hasRefused(String command, long epoch) {
        return refusal.filter(known -> known.isOf(command, epoch)).isPresent();
    }
}
