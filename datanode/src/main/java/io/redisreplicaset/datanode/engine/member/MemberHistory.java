package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.source.SourcePorts;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.replication.replica.AckPacer;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Applies the replica set's rules to replication. It decides whose data this node accepts, and which replicas may sync
/// from it.
final class MemberHistory implements SetMembership, SourcePorts.Member {
    private final Clock clock;
    private final NodeLog log;
    private final Dataset dataset;
    private final InternalPassword password;
    private final MemberMachine machine;
    private final BooleanSupplier mayDelayAcks;
    private boolean beganWithBackup;

    MemberHistory(
            Clock clock,
            NodeLog log,
            Dataset dataset,
            InternalPassword password,
            MemberMachine machine,
            BooleanSupplier mayDelayAcks) {
        this.mayDelayAcks = mayDelayAcks;
        this.clock = clock;
        this.log = log;
        this.dataset = dataset;
        this.password = password;
        this.machine = machine;
    }

    void beganWithBackup() {
        beganWithBackup = true;
    }

    private ReplicaSide replica() {
        return machine.membership().replica();
    }

    @Override
    public boolean isMember() {
        return true;
    }

    @Override
    public boolean producesStream() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null
                && membership.role() == Role.MASTER
                && !membership.source().isRelaying();
    }

    @Override
    public boolean isPausedForSwitchover() {
        return hasMasterRole() && side().isPaused();
    }

    @Override
    public boolean insertIntoStream(Runnable append) {
        if (!hasMasterRole() || isPausedForSwitchover()) {
            return false;
        }
        // Replicas count the bytes after a `following` marker as the source's. So the relay is suspended, and a
        // failover that keeps only a part of these entries causes a full sync rather than a wrong position.
        Optional<SourcePosition> relayed = side().position().filter(_ -> side().isRelaying());
        relayed.ifPresent(_ -> applyEffects(side().torn()));
        append.run();
        relayed.ifPresent(position -> applyEffects(side().reached(position)));
        return true;
    }

    @Override
    public boolean hasMasterRole() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.role() == Role.MASTER;
    }

    @Override
    public boolean isServingMaster() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null
                && membership.role() == Role.MASTER
                && membership.masterRoute(clock.nanos()) instanceof MasterRoute.Here;
    }

    // ---- Accepting and acknowledging data from this node's upstream

    @Override
    public Optional<ReplicaHello> hello() {
        // If this node has nothing but a restored backup, or an AOF that it has kept aside, report it as empty. Such
        // data has no root epoch, so the master would otherwise refuse to overwrite it with a full sync.
        boolean isMereCopy = (beganWithBackup || dataset.runtimeState().isKeptAside())
                && machine.membership().marker().isEmpty();
        return Optional.of(replica().hello(dataset.holdsData() && !isMereCopy));
    }

    @Override
    public Optional<InternalPassword> password() {
        return Optional.of(password);
    }

    @Override
    public boolean upstreamAnswered(long upstreamEpoch) {
        return replica().upstreamAnswered(upstreamEpoch);
    }

    @Override
    public Optional<ReplicaSide.Ack> ack() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? Optional.empty() : membership.replica().ack();
    }

    @Override
    public boolean acksEagerly() {
        return !machine.acksAfterFsync();
    }

    @Override
    public long ackIntervalNanos() {
        return mayDelayAcks.getAsBoolean() ? AckPacer.THRIFTY_INTERVAL_NANOS : 0;
    }

    @Override
    public void applied(long endOffset) {
        machine.applyEffects(replica().applied(endOffset));
    }

    @Override
    public long announceableOffset() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? 0 : membership.announceableOffset();
    }

    @Override
    public void upstreamCommitted(long offset) {
        replica().upstreamCommitted(offset);
        machine.applyEffects(List.of());
    }

    @Override
    public boolean mayContinueWith(String markerText) {
        try {
            replica().requireContinuedBy(HistoryMarker.parse(markerText));
            return true;
        } catch (IllegalArgumentException foreign) {
            log.warning("Epoch marker refused: " + foreign.getMessage());
            return false;
        }
    }

    @Override
    public boolean markerApplied(String text, long endOffset) {
        try {
            HistoryMarker marker = HistoryMarker.parse(text);
            boolean isAboutSource = marker.source().isPresent()
                    && machine.membership().marker().map(HistoryMarker::epoch).equals(Optional.of(marker.epoch()));
            machine.applyEffects(replica().markerApplied(marker, endOffset));
            if (isAboutSource) {
                return true;
            }
            boolean isTaken =
                    machine.membership().marker().filter(marker::equals).isPresent();
            log.notice(
                    isTaken
                            ? "Replication stream entered epoch " + marker.epoch() + " at offset " + endOffset
                            : "Ignoring the epoch marker at offset " + endOffset + ": epoch " + marker.epoch()
                                    + " is implausibly high");
            return true;
        } catch (IllegalArgumentException foreign) {
            log.warning("Epoch marker refused: " + foreign.getMessage());
            return false;
        }
    }

    @Override
    public boolean mustKeepData() {
        return replica().mustKeepData();
    }

    @Override
    public Optional<DataPosition> lastPosition() {
        return replica().lastPosition();
    }

    @Override
    public boolean contains(DataPosition other) {
        return replica().contains(other);
    }

    @Override
    public boolean mayLackAckedWritesOf(DataPosition replaced) {
        return replica().mayLackAckedWritesOf(replaced);
    }

    @Override
    public void onDataDiscarded() {
        dataset.state().memberDataDiscarded();
        machine.applyEffects(replica().historyDiscarded(clock.nanos()));
    }

    @Override
    public void onFullSyncLoaded() {
        machine.applyEffects(machine.membership().copy().loaded());
    }

    @Override
    public void commandRefused() {
        machine.applyEffects(replica().commandRefused(clock.nanos()));
    }

    @Override
    public boolean mayReplaceDataBy(Optional<String> marker, long offset) {
        try {
            return replica().mayReplaceDataBy(marker.map(HistoryMarker::parse), offset);
        } catch (IllegalArgumentException malformed) {
            log.warning("Snapshot refused: " + malformed.getMessage());
            return false;
        }
    }

    @Override
    public void linkChanged() {
        boolean isUp = machine.ports().replication().link().isSynced();
        if (isUp) {
            replica().linkCameUp(clock.nanos());
        }
        machine.watchers().push(isUp ? "synced" : "link");
    }

    // ---- Admitting this node's replicas, and recording their acks

    @Override
    public String onReplicaHello(ReplicaHello hello) {
        NodeMembership membership = machine.membership();
        // Avoids a type switch, which the JVM would link while a new master's first clients wait.
        Outcome outcome = membership.onReplicaHello(hello, clock.nanos());
        if (outcome instanceof Outcome.Refused(String error)) {
            return "-" + error;
        }
        machine.applyEffects(((Outcome.Accepted) outcome).effects());
        dataset.runtimeState().replicaAttached();
        machine.shard().ifPresent(ShardControl::replicaAttached);
        return "+REPLICASET " + membership.upstreamEpoch() + " " + membership.nodeId();
    }

    @Override
    public void replicaAnnounced(ReplicaHello replica, Capabilities types) {
        machine.types().announced(replica.name(), replica.nodeId(), types);
    }

    @Override
    public Capabilities importableTypes() {
        return machine.types().importable();
    }

    @Override
    public Optional<String> refusalOfImport(ExtendedType type) {
        return machine.types().refusalOfImport(type);
    }

    @Override
    public Optional<String> refusalOfFullSync(ReplicaHello replica, long requestedOffset) {
        return machine.membership().refusalOfFullSync(replica, requestedOffset);
    }

    @Override
    public boolean acked(String nodeId, long epoch, long offset) {
        try {
            machine.applyEffects(machine.membership().acked(nodeId, epoch, offset));
            return true;
        } catch (IllegalArgumentException impossible) {
            log.warning("Ack of " + nodeId + " refused: " + impossible.getMessage());
            return false;
        }
    }

    @Override
    public Optional<String> markerText() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? Optional.empty() : membership.marker().map(HistoryMarker::render);
    }

    // ---- Importing from an external Redis server

    @Override
    public boolean awaitsSave() {
        return machine.membership().copy().awaitsSave();
    }

    @Override
    public SourceSide side() {
        return machine.membership().source();
    }

    @Override
    public void applyEffects(List<Effect> effects) {
        machine.applyEffects(effects);
    }

    @Override
    public SetMembership history() {
        return this;
    }
}
