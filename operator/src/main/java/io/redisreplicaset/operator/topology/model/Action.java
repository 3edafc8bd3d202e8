package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An action for a runtime to execute, whether its data nodes are pods or local processes.
///
/// The actions of one step are independent and run in parallel. Each is idempotent, and the coordinator may crash after
/// any of them. An action equal to one in flight is not started again. A timeout makes the node's status
/// [Observation.Unknown]; a rejection yields a [RejectedCommand] and a fresh status. Every reply is a status, and
/// triggers the next step.
public sealed interface Action {
    /// Stores `record` and emits `events` if the stored version is still `expectedVersion`. Otherwise does neither, and
    /// the next step sees the newer record. No other action in the same step touches the record.
    record SaveRecord(String expectedVersion, SetRecord record, List<Emit> events) implements Action {
        public SaveRecord {
            events = List.copyOf(events);
        }

        /// Returns whether this status update completes a failover or a switchover. Derived from its Events,
        /// because the stored state does not say.
        public FailoverKind reportedKind() {
            boolean isSwitchover = events.stream()
                    .map(Emit::reason)
                    .anyMatch(reason -> reason == Reason.SWITCHOVER_COMPLETED || reason == Reason.SWITCHOVER_FAILED);
            return isSwitchover ? FailoverKind.SWITCHOVER : FailoverKind.FAILOVER;
        }
    }

    /// Asks the data node to durably promise this coordinator that it will serve no epoch before `epoch`, much like
    /// a Raft vote. Afterwards its status shows the promise, or is unknown, or the node has rejected the command.
    /// Timeout: [Deadlines#COMMAND].
    record Fence(String node, long epoch) implements Action {}

    /// Promotes the data node to master of `epoch`. Afterwards its status shows that, or is unknown (it may have been
    /// promoted), or the node has rejected the command.
    record Promote(String node, long epoch, int writeQuorum, List<String> voters) implements Action {
        public Promote {
            voters = List.copyOf(voters);
        }
    }

    /// Instructs the data node to replicate from `upstream`.
    record Follow(String node, long epoch, String upstream, Address address) implements Action {}

    /// Announces the next master, so that the data node can open TLS connections to it early. This only shortens the
    /// write pause.
    record Expect(String node, Address master) implements Action {}

    /// Pauses writes on the master for at most `millis`; 0 resumes them.
    record Pause(String node, long millis) implements Action {}

    /// Sets the complete list of peers with which the data node exchanges heartbeats.
    record Peers(String node, List<Peer> peers) implements Action {
        public Peers {
            peers = List.copyOf(peers);
        }
    }

    record Peer(String name, Address address) {}

    /// Polls the data node. Afterwards its status is newer than this action, or unknown.
    record PollStatus(String node) implements Action {}

    /// Sets the data node's role label, by which clients are routed. A missing node is not an error.
    record Label(String node, NodeRole role) implements Action {}

    /// Routes the master Service's new connections to this data node, unless it was already routed for a later epoch.
    /// Used only if [ObservedSet#endpoint] is present.
    record RouteClients(String node, long epoch) implements Action {}

    /// Creates the data node unless it exists. In a persistent set it reuses its previous disk, if any.
    record CreateNode(String node, String revision) implements Action {}

    /// Shuts the data node down gracefully and deletes it. Its disk is kept if the set is persistent and still needs
    /// the node.
    record DeleteNode(String node, String why) implements Action {}

    /// Reports an event to the log, Events, conditions and metrics. Recent duplicates may be aggregated.
    record Emit(Reason reason, String message, Optional<String> node) implements Action {}

    /// Schedules the next step for `at`, unless something triggers it earlier. It is only a timer and guarantees
    /// nothing else.
    record WaitUntil(Instant at, String why) implements Action {}

    static Emit emit(Reason reason, String message) {
        return new Emit(reason, message, Optional.empty());
    }

    static Emit emit(Reason reason, String message, String node) {
        return new Emit(reason, message, Optional.of(node));
    }
}
