package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.ReadyState;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds an observed data node of the set `cache`. By default it is ready, responsive and in a steady state.
public final class ObservedNodeBuilder {
    private final int ordinal;
    private String disk;
    private int process = 1;
    private NodeRole role = NodeRole.REPLICA;
    private long epoch = 1;
    private long promisedEpoch = 1;
    private Optional<NodeFailure> failure = Optional.empty();
    private long offset = 1000;
    private boolean intact = true;
    private boolean exists = true;
    private boolean leaving;
    private boolean ready = true;
    private boolean answers = true;
    private boolean paused;
    private boolean writesOpen;
    private boolean canPromise = true;
    private String diskError = "";
    private boolean synced = true;
    private String upstreamError = "";
    private NodeStatus.Memory memory = NodeStatus.Memory.UNKNOWN;
    private int loadedPercent = 100;
    private int savedPercent = 100;
    private RuntimeChanges runtimeChanges = RuntimeChanges.NONE;
    private int upstream;
    private LinkStatus link = LinkStatus.UP;
    private long linkDownMillis = -1;
    private long heardMillis = 3;
    private String revision = ViewFixture.REVISION;

    private ReplicationReport replication = ReplicationReport.NONE;
    private CpuStatus cpu = CpuStatus.NONE;

    private ObservedNodeBuilder(int ordinal) {
        this.ordinal = ordinal;
        this.disk = "disk-" + ordinal;
    }

    /// A replica of node 0.
    public static ObservedNodeBuilder replica(int ordinal) {
        return new ObservedNodeBuilder(ordinal);
    }

    public static ObservedNodeBuilder master(int ordinal) {
        ObservedNodeBuilder node = new ObservedNodeBuilder(ordinal);
        node.role = NodeRole.MASTER;
        node.writesOpen = true;
        node.synced = false;
        node.link = LinkStatus.NONE;
        return node;
    }

    /// A data node that has started but has no role assigned yet.
    public static ObservedNodeBuilder joining(int ordinal) {
        ObservedNodeBuilder node = new ObservedNodeBuilder(ordinal);
        node.role = NodeRole.JOINING;
        node.synced = false;
        node.link = LinkStatus.NONE;
        return node;
    }

    public ObservedNodeBuilder fenced(long byEpoch) {
        role = NodeRole.FENCED;
        promisedEpoch = byEpoch;
        writesOpen = false;
        synced = false;
        link = LinkStatus.NONE;
        return this;
    }

    public ObservedNodeBuilder changedAtRuntime(List<String> settings, List<String> users) {
        runtimeChanges = new RuntimeChanges(settings, users);
        return this;
    }

    public ObservedNodeBuilder onDisk(String other) {
        disk = other;
        return this;
    }

    public ObservedNodeBuilder inProcess(int number) {
        process = number;
        return this;
    }

    public ObservedNodeBuilder ofEpoch(long other) {
        epoch = other;
        promisedEpoch = other;
        return this;
    }

    public ObservedNodeBuilder at(long otherOffset) {
        offset = otherOffset;
        return this;
    }

    public ObservedNodeBuilder loaded(int percent) {
        loadedPercent = percent;
        return this;
    }

    public ObservedNodeBuilder saved(int percent) {
        savedPercent = percent;
        return this;
    }

    public ObservedNodeBuilder notIntact() {
        intact = false;
        return this;
    }

    /// Marks the node as having no pod or process.
    public ObservedNodeBuilder absent() {
        exists = false;
        return this;
    }

    /// Marks the node as terminating.
    public ObservedNodeBuilder leaving() {
        leaving = true;
        return this;
    }

    public ObservedNodeBuilder notReady() {
        ready = false;
        return this;
    }

    /// Marks the node as exiting on every start.
    public ObservedNodeBuilder refusingToRun(String why) {
        failure = Optional.of(new NodeFailure(name() + " ended with code 1: " + why, true));
        return notReady().silent();
    }

    public ObservedNodeBuilder silent() {
        answers = false;
        return this;
    }

    public ObservedNodeBuilder paused() {
        paused = true;
        writesOpen = false;
        return this;
    }

    public ObservedNodeBuilder withWritesClosed() {
        writesOpen = false;
        return this;
    }

    public ObservedNodeBuilder onReadOnlyDisk() {
        canPromise = false;
        return withDiskError("Read-only file system");
    }

    public ObservedNodeBuilder withDiskError(String reason) {
        diskError = reason;
        return this;
    }

    public ObservedNodeBuilder following(int otherOrdinal) {
        upstream = otherOrdinal;
        return this;
    }

    public ObservedNodeBuilder served(String replica, int attempts, Instant at) {
        replication = new ReplicationReport(
                List.of(new ReplicationReport.FullSync(replica, "BacklogExceeded", attempts, at)),
                replication.backlog(),
                replication.displaced(),
                replication.types());
        return this;
    }

    public ObservedNodeBuilder withCpuLimit(long millicores, boolean isTooLow) {
        cpu = new CpuStatus(millicores, isTooLow, CpuStatus.WarmUp.NONE);
        return this;
    }

    public ObservedNodeBuilder withBacklog(long seconds, String error, String throttledBy) {
        replication = new ReplicationReport(
                replication.fullSyncs(),
                Optional.of(new ReplicationReport.Backlog(seconds, error, throttledBy, 0)),
                replication.displaced(),
                replication.types());
        return this;
    }

    public ObservedNodeBuilder inFullSync() {
        link = LinkStatus.SYNC;
        synced = false;
        linkDownMillis = 40;
        return this;
    }

    public ObservedNodeBuilder withoutLink(long millis) {
        link = LinkStatus.DOWN;
        synced = false;
        linkDownMillis = millis;
        return this;
    }

    /// Sets the error that the replica reports after failing to apply a write from its master.
    public ObservedNodeBuilder failing(String words) {
        upstreamError = words;
        return this;
    }

    public ObservedNodeBuilder withMemory(long maxMib, long configuredMib, long limitMib) {
        return withMemory(maxMib, configuredMib, limitMib, "noeviction");
    }

    public ObservedNodeBuilder withMemory(long maxMib, long configuredMib, long limitMib, String policy) {
        var budget = new NodeStatus.MemoryBudget(configuredMib << 20, limitMib << 20, policy, false);
        memory = new NodeStatus.Memory(0, maxMib << 20, Optional.of(budget));
        return this;
    }

    public ObservedNodeBuilder using(long usedMib) {
        memory = new NodeStatus.Memory(usedMib << 20, memory.maxBytes(), memory.budget());
        return this;
    }

    public ObservedNodeBuilder full() {
        memory = memory.asFull();
        return this;
    }

    public ObservedNodeBuilder withHeartbeatAge(long millisAgo) {
        heardMillis = millisAgo;
        return this;
    }

    public ObservedNodeBuilder ofRevision(String other) {
        revision = other;
        return this;
    }

    public String name() {
        return ViewFixture.SET + "-" + ordinal;
    }

    public Voter voter() {
        return new Voter(disk, name());
    }

    boolean exists() {
        return exists;
    }

    static Address address(int ordinal) {
        return new Address("10.0.0." + (ordinal + 1), 6379);
    }

    public NodeStatus status() {
        boolean isReplica = role == NodeRole.REPLICA;
        return new NodeStatus(
                disk,
                disk + "-process-" + process,
                role,
                epoch,
                new NodeStatus.Promise(promisedEpoch, "somebody"),
                new NodeStatus.History(
                        new NodeStatus.Marker(epoch, 1, List.of("disk-0", "disk-1", "disk-2"), 2),
                        offset,
                        intact,
                        false,
                        loadedPercent),
                new NodeStatus.Writes(writesOpen, paused, role == NodeRole.MASTER ? epoch : 0, false),
                new NodeStatus.Link(
                        isReplica ? Optional.of(address(upstream).toString()) : Optional.empty(),
                        link,
                        linkDownMillis,
                        synced,
                        upstreamError),
                new NodeStatus.Disk(canPromise, diskError, false, false, false, savedPercent, DiskSpace.UNKNOWN),
                false,
                100,
                peers(),
                NodeStatus.Certificates.NONE,
                SourceReport.NONE,
                NodeStatus.Timing.NONE,
                memory,
                Activity.IDLE,
                Optional.empty(),
                runtimeChanges,
                OptionalInt.empty(),
                replication,
                cpu);
    }

    private List<PeerReport> peers() {
        List<PeerReport> peers = new ArrayList<>();
        for (int other = 0; other < 3; other++) {
            if (other != ordinal) {
                peers.add(new PeerReport(
                        ViewFixture.SET + "-" + other,
                        address(other).toString(),
                        "disk-" + other,
                        true,
                        heardMillis,
                        promisedEpoch,
                        false));
            }
        }
        return peers;
    }

    public ObservedNode observed(Instant now) {
        return new ObservedNode(
                name(),
                Optional.of(address(ordinal)),
                leaving,
                new ReadyState(ready, now.minusSeconds(60)),
                now.minusSeconds(90),
                false,
                revision,
                Optional.of(role),
                answers
                        ? new Observation.Known<>(status(), now)
                        : new Observation.Unknown<>("no reply within 300 ms", now),
                Optional.empty(),
                failure);
    }
}
