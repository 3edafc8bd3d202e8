package io.redisreplicaset.operator.topology;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.MasterEndpoint;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.SpreadRequest;
import io.redisreplicaset.operator.topology.model.StopFacts;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.TrialSave;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.operator.topology.model.WriteFence;
import io.redisreplicaset.operator.topology.plan.StandIn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A mutable fixture that builds a `ClusterView`. It starts as a healthy or a newly created set, and a test changes
/// only the relevant fields.
public final class SetFixture {
    public static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    public static final String COORDINATOR = "operator/1";
    public static final String REVISION = "r1";
    public static final Duration TIMEOUT = Duration.ofSeconds(2);
    public static final Duration BUSY_TIMEOUT = Duration.ofSeconds(30);

    public int replicas;
    public Durability durability = Durability.QUORUM;
    public OptionalInt writeQuorum = OptionalInt.empty();
    public TopologyType topology = TopologyType.STAR;
    public boolean persistent = true;
    public StorageKind volumes = StorageKind.VOLUMES;
    /// The storage kind if the set is not persistent.
    public StorageKind ephemeralStorage = StorageKind.EMPTY_DIR;
    public boolean failoverEnabled = true;
    public boolean selfElection;
    public String revision = REVISION;
    public Optional<String> switchoverTo = Optional.empty();
    public OptionalLong allowDataLoss = OptionalLong.empty();
    public Optional<Duration> acceptDataLossAfter = Optional.empty();
    public boolean hasOwnConfig;
    public boolean isRestored;
    public boolean isShard;
    public boolean followsSource;
    public WriteFence writeFence = WriteFence.NONE;
    public int maxFanOut = 2;
    public RolloutGates rolloutGates = RolloutGates.DEFAULT;
    public Set<String> fenced = Set.of();
    public Set<String> mismatched = Set.of();
    public boolean hibernated;
    public RestartLimits restartLimits = RestartLimits.DEFAULT;
    public Set<String> losingVolume = Set.of();
    public Set<String> unstarted = Set.of();
    public Set<String> losingTypes = Set.of();
    public MemberChanges changes = MemberChanges.NONE;
    public Optional<SpreadRequest> spread = Optional.empty();
    public KubernetesNodes hosts = KubernetesNodes.UNKNOWN;
    public SetRecord record = SetRecord.initial("v1");
    public Instant now = NOW;
    private final List<NodeFixture> nodes = new ArrayList<>();

    private SetFixture(int count) {
        replicas = count;
        for (int i = 0; i < count; i++) {
            nodes.add(new NodeFixture(i));
        }
    }

    /// A set whose nodes have started for the first time and whose record is empty.
    public static SetFixture newlyCreated(int count) {
        return new SetFixture(count);
    }

    /// A healthy set in epoch 1: node 0 is master, the others replicate from it, and all vote and exchange heartbeats.
    public static SetFixture running(int count) {
        SetFixture set = new SetFixture(count);
        VoterGroup group = set.groupOf(IntStream.range(0, count).toArray());
        set.record = SetRecord.initial("v7")
                .withVoters(group, Optional.empty())
                .withMaster(new MasterRecord(set.voter(0), 1), 1);
        set.node(0).asMasterOf(1, group);
        for (int i = 1; i < count; i++) {
            set.node(i).asReplicaIn(1, 0);
        }
        set.connectAllPeers();
        return set;
    }

    private Optional<MasterEndpoint> endpoint = Optional.empty();

    public static String name(int ordinal) {
        return "cache-" + ordinal;
    }

    public static String disk(int ordinal) {
        return "disk-" + ordinal;
    }

    public static Address address(int ordinal) {
        return new Address("10.0.0." + ordinal, 6379);
    }

    public NodeFixture node(int ordinal) {
        return nodes.stream()
                .filter(node -> node.name.equals(name(ordinal)))
                .findFirst()
                .orElseThrow();
    }

    public SetFixture with(int ordinal, Consumer<NodeFixture> change) {
        change.accept(node(ordinal));
        return this;
    }

    /// Kills a data node, whose peers see their connections close.
    public SetFixture killed(int ordinal) {
        NodeFixture victim = node(ordinal).silent();
        nodes.stream().filter(node -> !node.equals(victim)).forEach(node -> node.reportsPeer(ordinal, false, 100));
        return this;
    }

    public SetFixture async() {
        durability = Durability.ASYNC;
        return this;
    }

    public SetFixture chain() {
        topology = TopologyType.CHAIN;
        return this;
    }

    /// Adds a running node that is not a voter.
    public SetFixture joinedBy(int ordinal) {
        nodes.add(new NodeFixture(ordinal));
        connectAllPeers();
        return this;
    }

    /// Adds a synced replica that is not a voter.
    public SetFixture learner(int ordinal) {
        joinedBy(ordinal);
        node(ordinal).asReplicaIn(masterEpoch(), 0);
        return this;
    }

    /// Removes the node from the set and from the peer lists of the other nodes.
    public SetFixture without(int ordinal) {
        nodes.removeIf(node -> node.name.equals(name(ordinal)));
        nodes.forEach(node -> node.peers.removeIf(peer -> peer.name().equals(name(ordinal))));
        return this;
    }

    public SetFixture record(UnaryOperator<SetRecord> change) {
        record = change.apply(record);
        return this;
    }

    public SetFixture later(Duration passed) {
        now = now.plus(passed);
        return this;
    }

    public void connectAllPeers() {
        for (NodeFixture node : nodes) {
            for (NodeFixture other : nodes) {
                if (!node.name.equals(other.name)) {
                    node.reportsPeer(SetIntent.ordinalOf(other.name), true, 50);
                }
            }
        }
    }

    public Voter voter(int ordinal) {
        return new Voter(disk(ordinal), name(ordinal));
    }

    public VoterGroup groupOf(int... ordinals) {
        return intent().groupOf(IntStream.of(ordinals).mapToObj(this::voter).toList());
    }

    public long masterEpoch() {
        return record.master().map(MasterRecord::epoch).orElse(0L);
    }

    /// Marks the epochs up to this one as reserved by aborted attempts.
    public SetFixture reserved(long epoch) {
        Attempt attempt = attempt(epoch, FailoverKind.FAILOVER, FailoverStage.FENCING);
        record = record.withAttempt(Optional.of(attempt)).withAttempt(Optional.empty());
        return this;
    }

    /// An attempt that the coordinator of the tests has just reserved.
    public Attempt attempt(long epoch, FailoverKind kind, FailoverStage stage) {
        return new Attempt(
                epoch,
                COORDINATOR,
                kind,
                stage,
                record.master().map(MasterRecord::node),
                Optional.empty(),
                Optional.empty(),
                "a test",
                0,
                now);
    }

    public SetIntent intent() {
        return new SetIntent(
                "cache",
                replicas,
                durability,
                writeQuorum,
                topology,
                TIMEOUT,
                BUSY_TIMEOUT,
                persistent ? volumes : ephemeralStorage,
                failoverEnabled,
                selfElection,
                revision,
                switchoverTo,
                allowDataLoss,
                acceptDataLossAfter,
                hasOwnConfig,
                new MaintenanceIntent(maxFanOut, rolloutGates, fenced, hibernated, spread, restartLimits, mismatched),
                isRestored,
                isShard,
                followsSource,
                writeFence,
                Optional.of("shop"));
    }

    /// Makes the master Service point to `node`, as of `age` ago.
    public SetFixture clientsRoutedTo(String node, Duration age) {
        endpoint = Optional.of(new MasterEndpoint(node, now.minus(age)));
        return this;
    }

    public ClusterView view() {
        Map<String, TrialSave> trials = new HashMap<>();
        nodes.forEach(node -> node.trialSave.ifPresent(trial -> trials.put(node.name, trial)));
        ObservedSet observed = new ObservedSet(
                nodes.stream().map(NodeFixture::observed).toList(),
                endpoint,
                hosts,
                new StopFacts(trials, losingVolume, unstarted, losingTypes, changes));
        return StandIn.applyTo(new ClusterView(record, observed, intent(), now));
    }
}
