package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetIntent;

/// Gives a set of one a second data node while a rolling update empties the first.
///
/// The stand-in is an ordinary member: it syncs, votes and takes over. Once the first data node is replaced, the
/// stand-in is no longer desired, and leaves as in a scale-down. No step needs a record of its own.
public final class StandIn {
    /// The number of data nodes of a set of one with its stand-in.
    public static final int MEMBERS = 2;

    private StandIn() {}

    /// Returns the view, with a second desired data node if the set needs a stand-in.
    public static ClusterView applyTo(ClusterView view) {
        SetIntent intent = view.intent();
        boolean isNeeded = intent.replicas() == 1
                && !intent.maintenance().hibernated()
                && view.changes().emptiesNode(intent.name(0))
                && (view.observed().node(intent.name(1)).isPresent() || RollingUpdate.mayProceed(view));
        return isNeeded
                ? new ClusterView(view.record(), view.observed(), intent.withReplicas(MEMBERS), view.now())
                : view;
    }
}
