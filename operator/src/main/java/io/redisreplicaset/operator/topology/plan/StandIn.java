package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;

/// Gives a set of one a second data node while a rolling update gives the first another volume or password Secret.
///
/// The stand-in is an ordinary member: it syncs, votes and takes over. Once the first data node is back, the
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
                && (isAboutToStandIn(view) || isStandingIn(view));
        return isNeeded
                ? new ClusterView(view.record(), view.observed(), intent.withReplicas(MEMBERS), view.now())
                : view;
    }

    private static boolean isAboutToStandIn(ClusterView view) {
        String first = view.intent().name(0);
        return view.changes().needsStandIn(first)
                && !view.isUpToDate(first)
                && (view.observed().node(view.intent().name(1)).isPresent() || RollingUpdate.mayProceed(view));
    }

    /// Whether the second data node is the only voter. It then needs what any desired one gets, such as a corrected
    /// spec.
    private static boolean isStandingIn(ClusterView view) {
        SetRecord record = view.record();
        return record.updatingTo().isPresent()
                && record.isMaster(view.intent().name(1))
                && record.config().size() == 1;
    }
}
