package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.replica.FullSyncListener;
import io.redisreplicaset.datanode.engine.replica.ReplicationSink;
import io.redisreplicaset.datanode.engine.replica.UpstreamLoad;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.source.FullSyncPolicy;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.SourceInfo;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Applies data from the external Redis server being imported, and forwards it to this master's replicas. An instance
/// lasts for one epoch.
///
/// The external server's writes are forwarded unchanged, so replicas, the AOF and quorums treat them like any other
/// write. A command that may mean something else here is refused instead: see [SourceDialect].
///
/// A full sync is loaded into a temporary keyspace and swapped in. The master then takes a new replication ID, which
/// makes its replicas do a full sync too. It continues at a higher offset, so that a failover prefers replicas that
/// have the new data.
final class SourceSink implements ReplicationSink {
    private final NodeLog log;
    private final Dataset dataset;
    private final ReplicationStream stream;
    private final SourcePorts ports;
    private final SourcePorts.Member member;
    private final HandoverJournal journal;
    private final SourceAccess access;
    private final Supplier<Optional<SourceInfo>> info;
    private final SourceDialect dialect;
    private final long epoch;
    private String warning = "";
    private Optional<Refusal> refusal = Optional.empty();

    /// Why a full sync from the external Redis server was rejected. It is not retried, because each try makes that
    /// server write another RDB.
    ///
    /// @param isDiverged whether that server may lack writes that this replica set already has
    record Refusal(String why, boolean isDiverged) {}

    /// @param info supplies the latest INFO reply of the external Redis server being imported
    SourceSink(
            NodeLog log,
            Dataset dataset,
            ReplicationStream stream,
            SourcePorts ports,
            SourcePorts.Member member,
            HandoverJournal journal,
            SourceAccess access,
            SourceDialect dialect,
            Supplier<Optional<SourceInfo>> info) {
        this.log = log;
        this.dataset = dataset;
        this.stream = stream;
        this.ports = ports;
        this.member = member;
        this.journal = journal;
        this.access = access;
        this.dialect = dialect;
        this.info = info;
        this.epoch = member.side().masterEpoch();
    }

    /// Whether this import may continue: it has not ended, and this node is still master in the same epoch.
    boolean isCurrent() {
        SourceSide side = member.side();
        return side.masterEpoch() == epoch && side.mayLink();
    }

    String warning() {
        return warning;
    }

    Optional<Refusal> refusal() {
        return refusal;
    }

    void forgetRefusal() {
        refusal = Optional.empty();
    }

    /// Announces port 0 to the external Redis server being imported. Its Sentinels then cannot reach this node, so
    /// they never promote it. The types are those of the whole set, so a data node as the source sends no others.
    @Override
    public HandshakeParameters handshakeParameters(HandshakeParameters usual) {
        return new HandshakeParameters(
                access.user(), access.password(), 0, "", Optional.empty(), false, List.of(), member.importableTypes());
    }

    @Override
    public PsyncRequest request() {
        SourceSide side = member.side();
        return side.position()
                .filter(_ -> side.isRelaying())
                .<PsyncRequest>map(held -> new PsyncRequest.Continue(held.id(), held.offset() + 1))
                .orElseGet(PsyncRequest.Full::new);
    }

    @Override
    public boolean isAuthor() {
        return false;
    }

    @Override
    public long offset() {
        return member.side().position().map(SourcePosition::offset).orElse(0L);
    }

    @Override
    public long syncedOffset() {
        return -1;
    }

    @Override
    public void warned(String line) {
        warning = line.replace("MASTER", "the source").replace("master", "source");
    }

    // ---- Accepting or refusing a full sync from the external server

    @Override
    public Optional<String> fullSyncRefusal(Optional<ReplicationId> id, long offset) {
        Optional<SourcePosition> held = member.side().position();
        if (id.isEmpty() || offset < 0) {
            refusal = Optional.of(new Refusal("the source refuses PSYNC, as many managed services do", false));
        } else if (id.get().equals(ports.lineage().history().id())) {
            refusal = Optional.of(new Refusal("the source is this set itself, or a replica of it", false));
        } else if (!FullSyncPolicy.allows(
                held, dataset.holdsData(), new SourcePosition(id.get(), offset), info.get())) {
            refusal = Optional.of(new Refusal(
                    "the source may be missing writes that this set holds: its full sync has "
                            + new SourcePosition(id.get(), offset) + ", and the set holds " + held.orElseThrow(),
                    true));
        }
        return refusal.map(Refusal::why);
    }

    @Override
    public UpstreamLoad beginFullSync(SnapshotFraming framing, Optional<ReplicationId> id, long offset) {
        log.notice("Loading a full sync from the source " + access + " into a temporary keyspace");
        return UpstreamLoad.beside(ports.loads(), new FullSync(new SourcePosition(id.orElseThrow(), offset)), framing);
    }

    /// Empty before an import's first full sync, which may replace unrelated data.
    private Optional<Forks> continuedForks() {
        return member.side()
                .position()
                .flatMap(_ -> dataset.runtimeState().forkRecord().forksWithEndOf(ports.lineage()));
    }

    private final class FullSync implements FullSyncListener {
        private final SourcePosition position;
        private final String importId = journal.importId();
        /// The forks of this set's own streams in the new data. A standby of this set may have followed them.
        private Optional<Forks> continued = Optional.empty();

        FullSync(SourcePosition position) {
            this.position = position;
        }

        /// Accepts the imported RDB if this node is still the importing master. The epoch in `marker` is
        /// ignored, because it comes from another replica set.
        @Override
        public String refusal(Optional<String> marker) {
            return isCurrent() ? "" : "this node is no longer the master that asked for it";
        }

        @Override
        public Optional<String> refusalOfKeys(Keyspace loaded) {
            return ExtendedTypes.all().stream()
                    .filter(loaded::holds)
                    .flatMap(type -> member.refusalOfImport(type).stream())
                    .findFirst();
        }

        @Override
        public void beforeSwap() {
            continued = continuedForks();
            ports.stopReaders().run();
        }

        @Override
        public void onLoaded(RdbMetadata facts) {
            continued.ifPresent(dataset.runtimeState().forkRecord()::add);
            ports.lineage().renew();
            journal.fullSyncLoaded(importId, access);
            database(facts.position().map(ReplicationPosition::streamDatabase).orElse(0));
            member.applyEffects(member.side().reached(position));
            dialect.linkedTo(position.id());
            member.history().onFullSyncLoaded();
        }

        @Override
        public void failed() {
            boolean isGivenUp = isCurrent() && member.side().position().isEmpty();
            if (isGivenUp && ports.loads().lastLackedMemory() && dataset.holdsData()) {
                log.warning("Not enough memory for both the full sync and the data that it replaces: dropping"
                        + " the old data first");
                ports.stopReaders().run();
                dataset.dropData();
                ports.lineage().renew();
                member.applyEffects(member.side().emptied());
            }
        }
    }

    // ---- Applying and forwarding the external server's replication stream

    @Override
    public void resumed(Optional<ReplicationId> id, Forks forks) {
        if (id.isPresent() && isCurrent()) {
            member.applyEffects(member.side().reached(new SourcePosition(id.get(), offset())));
        }
        member.side().position().ifPresent(position -> dialect.linkedTo(position.id()));
    }

    @Override
    public void streamStarted(Client upstream, boolean isDataNode) {
        dialect.streamStarted(isDataNode);
    }

    @Override
    public boolean holdsStream() {
        return !isCurrent() || member.side().isPaused() || dialect.isAwaited();
    }

    @Override
    public int database() {
        return ports.lineage().upstreamDatabase();
    }

    @Override
    public void database(int index) {
        ports.lineage().upstreamDatabase(index);
    }

    @Override
    public boolean mayContinueWith(String marker) {
        return true;
    }

    @Override
    public Optional<String> commandRefusal(Client upstream, Request request) {
        return dialect.refusal(upstream, request);
    }

    @Override
    public void applied(byte[] bytes, int offset, int length) {
        stream.append(bytes, offset, length);
    }

    @Override
    public void applied(Chunks bytes) {
        stream.append(bytes);
    }

    /// Called when the server being imported announces a master's epoch in its replication stream. That entry is
    /// replaced with one of our own, so that our replicas never adopt a foreign or forged epoch.
    @Override
    public void markerApplied(String marker, byte[] bytes, int offset, int length) {
        SourcePosition before = member.side().position().orElseThrow();
        member.applyEffects(member.side().reached(new SourcePosition(before.id(), before.offset() + length)));
    }

    @Override
    public void failed(boolean isHalfApplied) {
        if (isHalfApplied) {
            // A half-applied command has changed this node's data but was not replicated, so force a full sync of all
            // replicas.
            ports.stopReaders().run();
            dataset.runtimeState().forkRecord().breakStream(ports.lineage());
        }
        member.applyEffects(member.side().torn());
    }
}
