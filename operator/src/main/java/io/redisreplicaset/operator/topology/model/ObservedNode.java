package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The observed state of one existing data node: its pod or process, and its reported status.
///
/// @param address empty until one is assigned
/// @param deleting whether its deletion was requested
/// @param ready its readiness; it is not ready if its machine is known to be unreachable
/// @param seenSince when the operator first saw its current process
/// @param restarted whether its process has restarted since it was promoted
/// @param label the value of its role label
/// @param status its last status reply, or the reason why there is none
/// @param refusal the last command that it rejected
/// @param failure why it is not running; empty if it is running or starting normally
public record ObservedNode(
        String name,
        Optional<Address> address,
        boolean deleting,
        ReadyState ready,
        Instant seenSince,
        boolean restarted,
        String revision,
        Optional<NodeRole> label,
        Observation<NodeStatus> status,
        Optional<RejectedCommand> refusal,
        Optional<NodeFailure> failure) {
    /// Returns a copy with the given status.
    public ObservedNode withStatus(Observation<NodeStatus> answer) {
        return new ObservedNode(
                name, address, deleting, ready, seenSince, restarted, revision, label, answer, refusal, failure);
    }

    public boolean isReady() {
        return ready.isReady();
    }

    /// Since when it has been ready; empty if it is not.
    public Optional<Instant> readySince() {
        return Optional.of(ready.since()).filter(_ -> isReady());
    }

    /// Returns the status if it is no older than `maxAge`. Runtimes poll well within that time.
    public Optional<NodeStatus> freshStatus(Instant now, Duration maxAge) {
        return status.since(now.minus(maxAge));
    }

    /// Whether this data node last reported the given node ID. The ID is stored on the node's disk, so it
    /// identifies that disk.
    public boolean isDisk(String nodeId) {
        return status.known().filter(known -> known.nodeId().equals(nodeId)).isPresent();
    }

    /// Whether the process exited with an error. The likely cause is invalid configuration, which would break the
    /// other data nodes too.
    public boolean refusesToRun() {
        return failure.filter(NodeFailure::isRefusal).isPresent();
    }

    public boolean hasRefused(String command, long epoch) {
        return refusal.filter(known -> known.isOf(command, epoch)).isPresent();
    }
}
