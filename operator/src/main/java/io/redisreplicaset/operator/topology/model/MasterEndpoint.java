package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// The data node to which the master Service routes new connections, in runtimes that manage the endpoint themselves.
///
/// Every data node proxies its master port to the master, so the endpoint affects only latency, not correctness. It may
/// move before a promotion, and may move back.
///
/// @param node the data node's name; empty if there is no endpoint, or its address no longer belongs to a data node
/// @param since when the coordinator first observed this endpoint; kube-proxy applies it a little later
public record MasterEndpoint(String node, Instant since) {
    /// Returns when every kube-proxy is expected to have applied this endpoint.
    public Instant propagatedAt() {
        return since.plus(Deadlines.ENDPOINT_PROPAGATION);
    }
}
