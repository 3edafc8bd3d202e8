package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The platform that runs one replica set: Kubernetes pods or local processes.
///
/// Mutating methods are called concurrently, may block, and must be idempotent. An exception from one is reported
/// through [#actionsFailed], and the action is retried.
public interface SetRuntime {
    /// The replica set's id, which every data node is started with as `--replicaset-id`.
    String setId();

    /// The internal password that authorizes the coordinator's commands to data nodes; empty until it is known.
    Optional<String> password();

    /// All internal passwords that a data node may authenticate with. There are two during a rotation.
    default List<String> passwords() {
        return password().stream().toList();
    }

    /// The TLS context for a new connection to this node; empty for plaintext. Never blocks.
    default Optional<SSLContext> tls(String node) {
        return Optional.empty();
    }

    /// The latest known desired state.
    SetIntent intent();

    /// Reads the persisted failover state (epoch, master, voters), bypassing any cache.
    SetRecord record();

    /// The existing data nodes. The list already reflects this runtime's own writes.
    List<RuntimeNode> nodes();

    /// The Kubernetes nodes that host the data nodes. Never blocks.
    default KubernetesNodes hosts() {
        return KubernetesNodes.UNKNOWN;
    }

    /// Replaces the failover record if its version is still `expectedVersion` (compare-and-swap).
    ///
    /// @param step the step that produced the record; its phase is stored too
    /// @return the stored record, or empty on a conflict
    Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step);

    /// Sets a node's role label, which also routes clients if [#masterEndpoint] is empty. Ignores a missing node.
    void label(String node, NodeRole role);

    /// The node that the master's Service routes to, or "" if there is none. Empty if the runtime routes by [#label].
    default Optional<String> masterEndpoint() {
        return Optional.empty();
    }

    /// Routes the master's Service to this node, unless it has already been routed for a later epoch.
    default void routeClients(String node, long epoch) {
        throw new IllegalStateException("this runtime routes clients by role label");
    }

    /// Creates a data node, reusing its disk if it has one. Does nothing if the node exists.
    void create(String node, String revision);

    /// Shuts a data node down gracefully, and ensures that it is eventually removed.
    void delete(String node, String why);

    /// Publishes the event as a log line, a Kubernetes Event and a metric. Never throws.
    void emit(Action.Emit event);

    /// Reports the timings of a finished failover or switchover to users and metrics. Never throws or blocks.
    default void recordTimeline(FailoverTimeline timeline) {}

    /// Records a status request in the metrics. Never throws.
    default void recordPoll(boolean answered, Duration took) {}

    /// Advances the changes outside the failover state machine: certificate renewal, configuration, password rotation,
    /// and the external source and its cut-over. Called on the reconcile thread each time the coordinator's loop
    /// ends.
    default void advanceChanges(ClusterView view) {}

    /// The actions that are still wanted and that failed or hang, each with its cause. Called before each [#report].
    default void actionsFailed(List<String> failures) {}

    /// The name of the set in log lines; in a cluster it includes the namespace.
    default String logName() {
        return intent().setName();
    }

    /// Publishes the status if it has changed, then removes any command annotation that the status shows as completed.
    /// Called after each [#advanceChanges], with the same view.
    void report(ClusterView view, FailoverStep step);
}
