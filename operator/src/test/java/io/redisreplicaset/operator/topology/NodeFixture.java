package io.redisreplicaset.operator.topology;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.DataTypes;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.ReadyState;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.TrialSave;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A mutable fixture for one observed node. It starts healthy, and a test changes only the relevant fields.
public final class NodeFixture {
    public final String name;
    public String disk;
    public String runId;
    public Optional<Address> address;
    public boolean deleting;
    public Optional<Instant> readySince;
    /// Applies while `readySince` is empty.
    public Instant unreadySince = SetFixture.NOW;

    public Instant seenSince;
    public boolean restarted;
    public String revision = SetFixture.REVISION;
    public Optional<NodeRole> label;
    public Optional<RejectedCommand> refusal = Optional.empty();
    public Optional<NodeFailure> failure = Optional.empty();

    public boolean answers = true;
    public String whySilent = "no answer";
    public Instant askedAt = SetFixture.NOW;
    public NodeRole role;
    public long promisedEpoch;
    public String promisedTo = SetFixture.COORDINATOR;
    public long epoch;
    public long historyEpoch;
    public long rootEpoch;
    public List<String> voters = List.of();
    public int writeQuorum;
    public long committedEpoch;
    public long offset = 100;
    public boolean intact = true;
    public boolean empty;
    public Optional<String> upstream = Optional.empty();
    public LinkStatus linkStatus = LinkStatus.NONE;
    public long linkDownMillis = -1;
    public boolean synced;
    public String upstreamError = "";
    public boolean paused;
    public boolean hasMajority = true;
    public boolean shuttingDown;
    public int priority = 100;
    public boolean canPromise = true;
    public Optional<NodeStatus.HeldPermit> permit = Optional.empty();
    public boolean awaitsDisk;
    public boolean awaitsSave;
    public boolean awaitsCutover;
    public String diskError = "";
    public Optional<TrialSave> trialSave;
    public List<PeerReport> peers = new ArrayList<>();
    public NodeStatus.Timing timing = NodeStatus.Timing.NONE;
    public NodeStatus.Memory memory = NodeStatus.Memory.UNKNOWN;
    public OptionalInt shard = OptionalInt.empty();
    public Activity activity = Activity.IDLE;
    public SourceReport source = SourceReport.NONE;
    public ReplicationReport replication = ReplicationReport.NONE;
    public CpuStatus cpu = CpuStatus.NONE;
    public Optional<Durability> durability = Optional.empty();

    NodeFixture(int ordinal) {
        name = SetFixture.name(ordinal);
        disk = SetFixture.disk(ordinal);
        runId = "run-" + ordinal;
        trialSave = Optional.of(new TrialSave(runId, SetFixture.NOW, Duration.ZERO, 0, ""));
        address = Optional.of(SetFixture.address(ordinal));
        readySince = Optional.of(SetFixture.NOW.minusSeconds(60));
        seenSince = SetFixture.NOW.minusSeconds(600);
        role = NodeRole.JOINING;
        label = Optional.of(NodeRole.JOINING);
        empty = true;
        offset = 0;
    }

    /// Makes the node's disk reject all writes.
    public NodeFixture onReadOnlyDisk() {
        canPromise = false;
        diskError = "Read-only file system";
        return this;
    }

    /// Makes the node the master of the given epoch, with its marker committed.
    public NodeFixture asMaster(long newEpoch, VoterGroup group) {
        return asMasterOf(newEpoch, group);
    }

    public NodeFixture asMasterOf(long newEpoch, VoterGroup group) {
        holds(newEpoch, 100);
        role = NodeRole.MASTER;
        label = Optional.of(NodeRole.MASTER);
        epoch = newEpoch;
        promisedEpoch = newEpoch;
        committedEpoch = newEpoch;
        voters = List.copyOf(group.nodeIds());
        writeQuorum = group.writeQuorum();
        return this;
    }

    public NodeFixture asReplicaIn(long newEpoch, int upstreamOrdinal) {
        holds(newEpoch, 100);
        role = NodeRole.REPLICA;
        label = Optional.of(NodeRole.REPLICA);
        epoch = newEpoch;
        promisedEpoch = newEpoch;
        upstream = Optional.of(SetFixture.address(upstreamOrdinal).toString());
        linkStatus = LinkStatus.UP;
        synced = true;
        return this;
    }

    /// Gives the node data of the set's own lineage, up to the given history epoch and offset.
    public NodeFixture holds(long newHistoryEpoch, long newOffset) {
        historyEpoch = newHistoryEpoch;
        offset = newOffset;
        rootEpoch = newHistoryEpoch == 0 ? 0 : 1;
        empty = newHistoryEpoch == 0;
        return this;
    }

    /// Sets the voters and write quorum of the last marker in the node's data.
    public NodeFixture withMarkerVoters(VoterGroup group) {
        voters = group.voters().stream().map(Voter::nodeId).toList();
        writeQuorum = group.writeQuorum();
        return this;
    }

    /// Fences the node with a promise of the given epoch to the test coordinator.
    public NodeFixture promised(long toEpoch) {
        promisedEpoch = toEpoch;
        promisedTo = SetFixture.COORDINATOR;
        if (role == NodeRole.MASTER) {
            role = NodeRole.FENCED;
        }
        if (role == NodeRole.REPLICA) {
            synced = false;
            linkStatus = LinkStatus.NONE;
        }
        return this;
    }

    /// Simulates a kill and restart: the node has no assigned role and is not intact.
    public NodeFixture startedAgain() {
        answers = true;
        runId = runId + "-again";
        timing = NodeStatus.Timing.NONE;
        role = NodeRole.JOINING;
        epoch = 0;
        intact = false;
        synced = false;
        linkStatus = LinkStatus.NONE;
        upstream = Optional.empty();
        return this;
    }

    /// Restarts the node under the same name with a new, empty disk.
    public NodeFixture onNewDisk() {
        startedAgain();
        disk = disk + "b";
        promisedEpoch = 0;
        intact = true;
        return holds(0, 0);
    }

    public NodeFixture busy(Activity.Work work, long millis) {
        activity = Activity.busy(work, millis);
        return this;
    }

    public NodeFixture stalled(long millis) {
        activity = new Activity(Activity.Work.NONE, 0, millis, "clients are paused");
        return this;
    }

    public NodeFixture runs(Durability mode) {
        durability = Optional.of(mode);
        return this;
    }

    public NodeFixture silent() {
        answers = false;
        return this;
    }

    /// Puts the node into a crash loop.
    public NodeFixture crashLooping(String why) {
        failure = Optional.of(new NodeFailure(name + " ended with code 1: " + why, true));
        readySince = Optional.empty();
        return silent();
    }

    /// Makes the node's pod unschedulable for lack of memory.
    public NodeFixture unschedulable() {
        failure = Optional.of(new NodeFailure(name + " finds no host: Insufficient memory", false, true));
        readySince = Optional.empty();
        return silent();
    }

    /// Sets this node's heartbeat report about the given peer.
    public NodeFixture reportsPeer(int ordinal, boolean connected, long heardMillis) {
        if (upstream.equals(Optional.of(SetFixture.address(ordinal).toString()))) {
            timing = heardMillis < 0 ? NodeStatus.Timing.NONE : new NodeStatus.Timing(epoch, heardMillis, -1);
        }
        peers.removeIf(peer -> peer.name().equals(SetFixture.name(ordinal)));
        peers.add(new PeerReport(
                SetFixture.name(ordinal),
                SetFixture.address(ordinal).toString(),
                heardMillis < 0 ? "" : SetFixture.disk(ordinal),
                connected,
                heardMillis,
                0,
                false));
        return this;
    }

    public NodeStatus status() {
        return new NodeStatus(
                disk,
                runId,
                role,
                epoch,
                new NodeStatus.Promise(promisedEpoch, promisedEpoch == 0 ? "" : promisedTo, permit),
                new NodeStatus.History(
                        new NodeStatus.Marker(historyEpoch, rootEpoch, voters, writeQuorum),
                        offset,
                        intact,
                        empty,
                        100),
                new NodeStatus.Writes(role == NodeRole.MASTER && hasMajority, paused, committedEpoch, false),
                new NodeStatus.Link(upstream, linkStatus, linkDownMillis, synced, upstreamError),
                new NodeStatus.Disk(
                        canPromise, diskError, awaitsDisk, awaitsSave, awaitsCutover, 100, DiskSpace.UNKNOWN),
                shuttingDown,
                priority,
                peers,
                NodeStatus.Certificates.NONE,
                source,
                timing,
                memory,
                activity,
                durability,
                RuntimeChanges.NONE,
                shard,
                replication,
                cpu);
    }

    public ObservedNode observed() {
        Observation<NodeStatus> fact =
                answers ? new Observation.Known<>(status(), askedAt) : new Observation.Unknown<>(whySilent, askedAt);
        ReadyState ready = new ReadyState(readySince.isPresent(), readySince.orElse(unreadySince));
        return new ObservedNode(
                name, address, deleting, ready, seenSince, restarted, revision, label, fact, refusal, failure);
    }

    /// Makes this a data node of a release with JSON, which has keys of the given types.
    public void supportsJson(String... held) {
        replication = new ReplicationReport(
                List.of(), Optional.empty(), List.of(), new DataTypes(List.of("json"), List.of(held)));
    }
}
