package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// The data node that the master Service currently points to. Used where the operator manages that endpoint itself.
///
/// Any data node forwards this Service's connections to the real master, so a wrong endpoint only adds latency. The
/// endpoint may therefore move to a node before its promotion, and may move back.
///
/// @param node the data node's name; empty if there is no endpoint, or its address no longer belongs to a data node
/// @param since when the operator first observed this endpoint; kube-proxy applies it a little later
/// @param wasRouted whether this set has ever routed clients to a data node; it outlasts the pods and the status
public record MasterEndpoint(String node, Instant since, boolean wasRouted) {
    public MasterEndpoint(String node, Instant since) {
        this(node, since, !node.isEmpty());
    }

    /// Returns when every kube-proxy is expected to have applied this endpoint.
    public Instant propagatedAt() {
        return since.plus(Deadlines.ENDPOINT_PROPAGATION);
    }
}
