package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.util.Optional;

/// What is known about a data node from its pod or local process, without connecting to it.
///
/// @param address empty until one is assigned
/// @param deleting whether its deletion has been requested
/// @param ready whether its readiness probe passes and its machine is not known to be unreachable
/// @param incarnation an id that changes at each restart: the container id, or the PID and start time
/// @param revision the hash of the spec that it was created from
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
