package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StopFacts;
import java.io.IOException;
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

    /// The passwords for logging in to the data nodes: none until they are known, and two during a rotation.
    List<String> passwords();

    /// The TLS context for a new connection to this node; empty for plaintext. Never blocks.
    default Optional<SSLContext> tls(String node) {
        return Optional.empty();
    }

    /// Connects to a data node, and logs in as the operator.
    default NodeConnection connect(String node, Address address, Duration timeout) throws IOException {
        return NodeConnection.open(address.host(), address.port(), tls(node), passwords(), timeout, replyBudget());
    }

    /// The memory for the replies of the data nodes.
    default ReplyBudget replyBudget() {
        return ReplyBudget.UNLIMITED;
    }

    /// The latest known desired state.
    SetIntent intent();

    /// Reads the persisted failover state (epoch, master, voters), bypassing any cache.
    SetRecord record();

    /// The existing data nodes. The list already reflects this runtime's own writes.
    List<RuntimeNode> nodes();

    /// Whether all data nodes are ready, and were started with this value of the `restart` annotation.
    default boolean hasRestartedFor(String request) {
        return false;
    }

    /// The Kubernetes nodes that host the data nodes. Never blocks.
    default KubernetesNodes hosts() {
        return KubernetesNodes.UNKNOWN;
    }

    /// The state of the pods and PVCs that matters for stopping data nodes. Never blocks.
    default StopFacts stopFacts() {
        return StopFacts.NONE;
    }

    /// Stores the failover state (epoch, master and voters), provided that the stored version is still
    /// `expectedVersion`.
    ///
    /// @param step supplies the `status.phase` to store with it
    /// @return the state as stored, or empty if another writer changed it first
    Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step);

    /// Sets a node's role label; does nothing if the node is missing. On a platform without a [#masterEndpoint],
    /// this label also decides where clients are routed.
    void label(String node, NodeRole role);

    /// Returns the name of the node that the master's Service points to, or "" if it points to none. Returns an
    /// empty Optional if this platform routes clients by role label ([#label]) instead.
    default Optional<String> masterEndpoint() {
        return Optional.empty();
    }

    /// Whether [#routeClients] has ever taken effect for this set, even if that node is gone. Never blocks.
    default boolean wasRouted() {
        return false;
    }

    /// Points the master's Service to this node. Does nothing if a newer election, with a higher `epoch`, has
    /// already set the Service's target.
    default void routeClients(String node, long epoch) {
        throw new IllegalStateException("this runtime routes clients by role label");
    }

    /// Creates a data node, reusing its disk if it has one. Does nothing if the node exists.
    void create(String node, String revision);

    /// Starts a graceful shutdown of a data node, and ensures that its pod or process is eventually removed.
    void delete(String node, String why);

    /// Makes the data node's next pod start on a new volume. Only a runtime that reports such a change in
    /// [#stopFacts] is asked to.
    default void retireVolume(String node) {
        throw new IllegalStateException("this runtime has no volumes to replace");
    }

    /// Publishes the event as a log line, a Kubernetes Event and a metric. Never throws.
    void emit(Action.Emit event);

    /// Reports the timings of a finished failover or switchover to users and metrics. Never throws or blocks.
    default void recordTimeline(FailoverTimeline timeline) {}

    /// Signals that [SetCoordinator#latestView] may have changed, also during a failover. Never throws or blocks.
    default void viewChanged() {}

    /// Records a status request in the metrics. Never throws.
    default void recordPoll(boolean answered, Duration took) {}

    /// Does the work that is unrelated to failover: certificate renewal, configuration changes, password rotation,
    /// and migration from an external Redis server. Called on the reconcile thread after each run of the failover
    /// loop.
    default void advanceChanges(ClusterView view) {}

    /// Receives an obstacle for each pending action, such as creating a pod, that has failed or is hanging.
    /// Called before each [#report].
    default void actionsFailed(List<Obstacle> failures) {}

    /// The name of the set in log lines; in a cluster it includes the namespace.
    default String logName() {
        return intent().setName();
    }

    /// Writes the replica set's status if it has changed. Then removes the annotations with which a user requested
    /// an operation that is now complete. Called after each [#advanceChanges], with the same `view`.
    void report(ClusterView view, FailoverStep step);
}
