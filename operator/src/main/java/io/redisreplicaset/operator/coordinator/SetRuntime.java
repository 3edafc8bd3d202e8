package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.Action;
import io.redisreplicaset.operator.topology.ClusterView;
import io.redisreplicaset.operator.topology.FailoverTimeline;
import io.redisreplicaset.operator.topology.Hosts;
import io.redisreplicaset.operator.topology.SetIntent;
import io.redisreplicaset.operator.topology.SetRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// One set where it lives: pods of a cluster, or processes of this machine.
///
/// Methods that change something are called from several threads at once, each may block for as long as its store
/// takes, and each may be repeated. An exception out of one means "tried, and it did not work": it is passed to
/// [#actionsFailed], and the step that asked for it comes again.
public interface SetRuntime {
    /// The identity that all nodes of the set were started with.
    String setId();

    /// The password that the set's nodes let themselves be steered by; empty while it is not known.
    Optional<String> password();

    /// Every password that a node may prove itself with: two during a rotation.
    default List<String> passwords() {
        return password().stream().toList();
    }

    /// The TLS that a new connection to this node is to use; empty for none. Never blocks.
    default Optional<SSLContext> tls(String node) {
        return Optional.empty();
    }

    /// What is wanted, as far as it is known now.
    SetIntent intent();

    /// The record as the store has it at this moment: never from a cache.
    SetRecord record();

    /// The nodes that exist. What this runtime has just done itself is in it already.
    List<RuntimeNode> nodes();

    /// The machines under them. Never blocks.
    default Hosts hosts() {
        return Hosts.UNKNOWN;
    }

    /// Replaces the record, if its version is still `expectedVersion`.
    ///
    /// @param step the decision that it belongs to: its phase is stored along with it
    /// @return the record as stored, or empty if somebody else was faster
    Optional<SetRecord> save(String expectedVersion, SetRecord record, FailoverStep step);

    /// Puts the role label on a node, and leads clients accordingly where [#masterEndpoint] is empty. A node that is
    /// gone is no error.
    void label(String node, NodeRole role);

    /// The node that new connections to the master's Service reach; an empty name where that is none. Empty in a
    /// runtime where [#label] leads the clients.
    default Optional<String> masterEndpoint() {
        return Optional.empty();
    }

    /// Leads new connections to the master's Service to this node, unless that was done for a later epoch.
    default void leadClients(String node, long epoch) {
        throw new IllegalStateException("clients follow the labels here");
    }

    /// Makes a node, on its old disk where it has one. One that exists is left as it is.
    void create(String node, String revision);

    /// Asks a node to end in good order, and sees to it that it is gone in the end.
    void delete(String node, String why);

    /// Log, event and metric. Never fails.
    void tell(Action.Emit event);

    /// A failover or switchover of this coordinator has ended. For people and metrics; never fails, never blocks.
    default void timed(FailoverTimeline timeline) {}

    /// A node was asked for its status. For metrics; never fails.
    default void asked(boolean answered, Duration took) {}

    /// Takes the next step of the changes that the failover machine has no part in: a renewal of certificates, settings
    /// and a rotation of passwords, the link to a source and its cut-over. Called at the end of each settling, by
    /// the thread that settles.
    default void advanceChanges(ClusterView view) {}

    /// The actions that are still wanted and that failed or hang, each with its cause. Called before each [#report].
    default void actionsFailed(List<String> failures) {}

    /// The name of the set in log lines; in a cluster it includes the namespace.
    default String logName() {
        return intent().setName();
    }

    /// What the set looks like now, for whoever reads its status. Called after each [#advanceChanges], with the same
    /// view. Writes only what differs, and then takes away an annotation that the status says is carried out.
    void report(ClusterView view, FailoverStep step);
}
