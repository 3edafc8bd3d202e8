package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.util.Optional;

/// A data node as the platform (Kubernetes or local mode) sees it, without querying the node.
///
/// @param address empty until one is assigned
/// @param deleting whether its deletion has been requested
/// @param ready whether its readiness probe passes and its machine is not known to be unreachable
/// @param incarnation unique per process: the container id, or the PID and start time
/// @param revision the spec revision that it was created from
/// @param label the value of its role label
/// @param failure why it is not running; empty if it is running or starting
public record RuntimeNode(
        String name,
        Optional<Address> address,
        boolean deleting,
        boolean ready,
        String incarnation,
        String revision,
        Optional<NodeRole> label,
        Optional<NodeFailure> failure) {}
