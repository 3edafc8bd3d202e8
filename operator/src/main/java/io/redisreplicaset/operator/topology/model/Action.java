package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An action decided by the failover logic, such as promoting a data node. It is executed on pods or on local
/// processes.
///
/// Actions that are decided together are independent and run in parallel. Each is idempotent, so the operator may crash
/// after any of them. An action is skipped if an identical one is still running.
///
/// A data node replies with its status, which triggers the next decision. After a timeout its status becomes
/// [Observation.Unknown]. A rejection yields a [RejectedCommand] and a fresh status.
public sealed interface Action {
    /// A command to a data node.
    sealed interface NodeRequest extends Action {}

    /// A change to the pods, processes or routing.
    sealed interface PlatformRequest extends Action {}

    /// Saves the failover state by compare-and-swap on `expectedVersion`, and emits `events` if that succeeds.
    /// After a conflict, the next decision uses the newer stored state. Each decision contains at most one such
    /// action.
    record SaveRecord(String expectedVersion, SetRecord record, List<Emit> events) implements Action {
        public SaveRecord {
            events = List.copyOf(events);
        }

        /// Returns the kind of master change that this update completes: `FAILOVER` or `SWITCHOVER`. It is
        /// derived from the Events, because the stored state does not include it.
        public FailoverKind reportedKind() {
            boolean isSwitchover = events.stream()
                    .map(Emit::reason)
                    .anyMatch(reason -> reason == Reason.SWITCHOVER_COMPLETED || reason == Reason.SWITCHOVER_FAILED);
            return isSwitchover ? FailoverKind.SWITCHOVER : FailoverKind.FAILOVER;
        }
    }

    /// Requests the data node's vote, as in Raft. The node records on disk that it voted for this operator process, and
    /// from then on refuses epochs older than `epoch`. The request may also be rejected, or time out after
    /// [Deadlines#COMMAND] and leave the node's status unknown.
    ///
    /// @param nextPermit empty if the election ends self-election
    record Fence(String node, long epoch, Optional<NextPermit> nextPermit) implements NodeRequest {
        public Fence(String node, long epoch) {
            this(node, epoch, Optional.empty());
        }
    }

    /// The permit that a [Fence] brings for the epochs after its own.
    ///
    /// @param voters the node IDs
    record NextPermit(long limit, Durability durability, List<String> voters) {
        public NextPermit {
            voters = List.copyOf(voters);
        }
    }

    /// Promotes the data node to master for `epoch`, the election number. The node either confirms or rejects this.
    /// If it does not reply, its status becomes unknown and it may have been promoted.
    ///
    /// @param isUnproven whether the node belongs to a shard and may lack a committed slot record
    /// @param isClosed whether it must begin read-only: see [WriteFence]
    record Promote(String node, long epoch, int writeQuorum, List<String> voters, boolean isUnproven, boolean isClosed)
            implements NodeRequest {
        public Promote {
            voters = List.copyOf(voters);
        }
    }

    /// Instructs the data node to replicate from `upstream`.
    record Follow(String node, long epoch, String upstream, Address address) implements NodeRequest {}

    /// Tells a data node which node is about to become master, so that it can open TLS connections there in
    /// advance. This is only an optimization that shortens the pause in writes.
    record Expect(String node, Address master) implements NodeRequest {}

    /// Pauses writes on the master for at most `millis`; 0 resumes them.
    record Pause(String node, long millis) implements NodeRequest {}

    /// Sets the complete list of peers with which the data node exchanges heartbeats.
    record Peers(String node, List<Peer> peers) implements NodeRequest {
        public Peers {
            peers = List.copyOf(peers);
        }
    }

    record Peer(String name, Address address) {}

    /// Lets the data node take part in self-elections among the voters of `masterEpoch`, in epochs below `limit`.
    record Permit(String node, long masterEpoch, long limit, Durability durability) implements NodeRequest {}

    /// Keeps the data node out of self-elections until its next [Permit].
    record SuspendPermit(String node) implements NodeRequest {}

    /// Polls the data node. Afterwards its status is newer than this action, or unknown.
    record PollStatus(String node) implements NodeRequest {}

    /// Tests in the background whether the process `runId` could save its data at shutdown. The result is a
    /// [TrialSave].
    record TrySave(String node, String runId) implements NodeRequest {}

    /// Sets the data node's role label, by which clients are routed. A missing node is not an error.
    record Label(String node, NodeRole role) implements PlatformRequest {}

    /// Points the master Service at this data node, unless a later election (a higher `epoch`) has already updated
    /// the Service. Used only where the operator manages the endpoint itself: see [ObservedSet#endpoint].
    record RouteClients(String node, long epoch) implements PlatformRequest {}

    /// Creates the data node unless it exists. In a persistent set it reuses its previous disk, if any.
    record CreateNode(String node, String revision) implements PlatformRequest {}

    /// Shuts the data node down gracefully and deletes it. Its disk is kept if the set is persistent and still needs
    /// the node.
    ///
    /// @param replacesVolume whether its next pod gets a new, empty volume instead
    record DeleteNode(String node, String why, boolean replacesVolume) implements PlatformRequest {
        public DeleteNode(String node, String why) {
            this(node, why, false);
        }
    }

    /// Reports an event to the log, Events, conditions and metrics. Recent duplicates may be aggregated.
    record Emit(Reason reason, String message, Optional<String> node) implements Action {}

    /// Reports in the status why a planned stop is put off.
    ///
    /// @param needsUser whether waiting alone does not help
    record DeferStop(String why, boolean needsUser) implements Action {}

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
