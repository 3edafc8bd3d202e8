package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.source.CommitWatch;
import io.redisreplicaset.datanode.source.ImportRecord;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.Takeover;
import java.util.Optional;

/// Imports data by replicating from an external Redis server. It runs on the master, once the operator has sent that
/// server's address. Main thread only, and called only after the local data is loaded.
public final class Importer implements EventLoopTask {
    private static final long NANOS_A_SECOND = 1_000_000_000L;

    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final WritePath writePath;
    private final Reservations reservations;
    private final ClientRegistry clients;
    private final SourcePorts ports;
    private final SourcePorts.Member member;
    private final HandoverJournal journal;
    private final CommitWatch commits = new CommitWatch();
    private Optional<SourceConfig> sourceConfig = Optional.empty();
    private Optional<SourceSession> session = Optional.empty();
    private Optional<Failback> failback = Optional.empty();
    private long lastOffset;
    private long lastGrownNanos;
    private boolean hasAppended;

    /// The connection settings for the external Redis server being imported.
    ///
    /// @param epoch this master's epoch. The settings are discarded when it ends, because the Kubernetes Secrets
    ///     may change before the next one
    private record SourceConfig(SourceAccess access, UpstreamConnection.Connector connector, long epoch) {}

    public Importer(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            WritePath writePath,
            Reservations reservations,
            ClientRegistry clients,
            SourcePorts ports,
            SourcePorts.Member member) {
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.writePath = writePath;
        this.reservations = reservations;
        this.clients = clients;
        this.ports = ports;
        this.member = member;
        this.journal = new HandoverJournal(env, dataset.runtimeState().handover(), member);
    }

    HandoverJournal journal() {
        return journal;
    }

    // ---- Handling the coordinator's commands to connect, disconnect and cut over

    /// Sets the external server's address and credentials, and resets the import session if they changed.
    ///
    /// @throws IllegalArgumentException the certificates or the key can't be used
    void link(SourceAccess access) {
        if (sourceConfig.filter(known -> known.access().equals(access)).isEmpty()) {
            SourceConfig next = new SourceConfig(
                    access, ports.network().to(access), member.side().masterEpoch());
            resetSession();
            sourceConfig = Optional.of(next);
        }
    }

    void unlink() {
        sourceConfig = Optional.empty();
        endFailback();
        session.ifPresent(SourceSession::leave);
    }

    /// Closes the connections to the external Redis server being imported. Called when the import starts or ends,
    /// or its connection settings change.
    void resetSession() {
        session.ifPresent(SourceSession::close);
        session = Optional.empty();
        endFailback();
    }

    private void endFailback() {
        failback.ifPresent(Failback::close);
        failback = Optional.empty();
    }

    /// Starts the last step of an import, which moves writes from the external Redis server to this replica set. If
    /// `fences` is true, that server is closed for writes.
    ///
    /// @return false if this node is not importing from a server
    boolean cutOver(boolean fences) {
        session.ifPresent(present -> present.cutOver(fences));
        return session.isPresent();
    }

    void cancelCutover() {
        session.ifPresent(SourceSession::cancelCutover);
    }

    /// Ends the import at once, and starts accepting writes on the data received so far. The external Redis server
    /// is not closed for writes.
    void force() {
        String source = importedFrom();
        unlink();
        if (!member.side().isClosed()) {
            return;
        }
        String outcome = member.side().hasYielded()
                ? "forced: the set had yielded, and lacks any writes that its successor has accepted"
                : "forced: writes not yet received from the source are missing, and the source may still accept"
                        + " writes";
        journal.force(source, outcome);
        env.log().warning("Cut over, " + outcome);
    }

    /// Why this master could not commit a change of stage now; empty if it could.
    Optional<String> commitObstacle() {
        return member.side()
                .quorumShortfall(env.clock().nanos())
                .or(() -> Optional.of("its latest writes have not reached a quorum")
                        .filter(_ -> commits.isStalled()));
    }

    /// A short name for the current data set, taken from its replication ID. It changes with each new master and
    /// whenever the data is replaced.
    String dataName() {
        return ports.lineage().history().id().hex().substring(0, 8);
    }

    // ---- Running the import from the event loop

    @Override
    public void tick(long nowNanos) {
        session.ifPresent(present -> present.tick(nowNanos));
        SourceSide side = member.side();
        long offset = writePath.stream().offset();
        commits.observe(offset, side.masterEpoch() == 0 ? offset : side.committedOffset(), env.latency(), nowNanos);
        if (offset != lastOffset || side.masterEpoch() == 0 || !side.isRelaying()) {
            lastOffset = offset;
            lastGrownNanos = nowNanos;
        }
        // Keep the replicas from timing out while the Redis server being imported sends nothing. As a keepalive, send
        // them the current import position. A PING would be miscounted as data from that server, and shift the offset.
        long silenceNanos = env.settings().getLong(Directives.REPL_TIMEOUT_SECONDS) * NANOS_A_SECOND / 3;
        if (nowNanos - lastGrownNanos > silenceNanos) {
            member.applyEffects(side.reached(side.position().orElseThrow()));
        }
    }

    @Override
    public void endOfIteration(long nowNanos) {
        hasAppended = false;
        if (sourceConfig.isEmpty() && session.isEmpty()) {
            return;
        }
        SourceSide side = member.side();
        sourceConfig = sourceConfig.filter(known -> known.epoch() == side.masterEpoch()
                && (side.stage().filter(SourceStage::needsSource).isPresent()
                        || yieldId().isPresent()));
        failBack(side, nowNanos);
        if (session.isEmpty() && side.mayLink()) {
            session = sourceConfig.map(known -> new SourceSession(
                    env,
                    stats,
                    dataset,
                    writePath,
                    reservations,
                    clients,
                    ports,
                    member,
                    known.access(),
                    known.connector()));
        }
        long before = writePath.stream().offset();
        session.ifPresent(present -> present.endOfIteration(nowNanos));
        hasAppended = writePath.stream().offset() != before;
        if (session.filter(SourceSession::isOver).isPresent()) {
            session = Optional.empty();
        }
    }

    /// The id of this master's yield; empty unless it can still follow its successor by partial resync.
    private Optional<String> yieldId() {
        return dataset.runtimeState()
                .handover()
                .yieldId()
                .filter(_ -> member.side().hasYielded());
    }

    private void failBack(SourceSide side, long nowNanos) {
        Optional<String> yieldId = yieldId();
        if (yieldId.isEmpty() || sourceConfig.isEmpty()) {
            endFailback();
            return;
        }
        SourceConfig source = sourceConfig.get();
        if (failback.isEmpty()) {
            failback = Optional.of(new Failback(env.clock(), yieldId.get(), source.access(), source.connector()));
        }
        // A switchover relies on the stream standing still during its pause.
        failback.get().poll(nowNanos).filter(_ -> !side.isPaused()).ifPresent(position -> {
            endFailback();
            env.log().notice("Following " + source.access() + ", which took over at its " + position);
            journal.failBack(source.access(), position);
        });
    }

    /// How long the event loop may sleep. Returns 0 if writes were just imported, so that the next iteration sends
    /// them to the replicas without delay.
    @Override
    public long nanosUntilNextRun(long nowNanos) {
        if (session.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return hasAppended ? 0 : session.get().nanosUntilNextRun(nowNanos);
    }

    // ---- Reporting the import's status

    /// The import status; empty unless this node is the master of a replica set that takes part in an import.
    public Optional<SourceReport> report() {
        SourceSide side = member.side();
        return side.stage()
                .filter(_ -> side.masterEpoch() > 0)
                .map(stage -> new SourceReport(
                        stage,
                        side.isStageCommitted(),
                        sourceConfig.map(known -> known.access().token()).orElse(""),
                        session.map(present -> present.link(env.clock().nanos()))
                                .or(() -> failback.map(asking -> new SourceReport.Link("none", asking.error(), 0, 0)))
                                .orElse(SourceReport.Link.NONE),
                        session.map(SourceSession::cutoverStage).orElse("none"),
                        session.map(SourceSession::cutoverKind).orElse(""),
                        note(),
                        yieldId().isPresent(),
                        session.filter(_ -> stage.needsSource())
                                .map(SourceSession::seen)
                                .orElse(SourceReport.Seen.NOTHING),
                        new SourceReport.Done(
                                journal.current().map(ImportRecord::id).orElse(""),
                                importedFrom(),
                                result(),
                                journal.successor()),
                        dataset.keyspace().size(),
                        commitObstacle()));
    }

    /// A link that has delivered nothing does not count. One that resumes the same stream at a new address does.
    private String importedFrom() {
        return session.flatMap(SourceSession::streamingFrom)
                .or(() -> journal.current().map(ImportRecord::source))
                .orElse("");
    }

    private Optional<ImportRecord.Result> result() {
        return journal.current()
                .flatMap(ImportRecord::result)
                .filter(_ -> !member.side().isClosed());
    }

    /// Adds the import status to INFO's `replicaset` section. A takeover is shown once it survives a failover, because
    /// the set that yielded then begins to follow.
    public void describe(InfoLines lines) {
        report().ifPresent(report -> report.describe(lines));
        SourceSide side = member.side();
        if (side.masterEpoch() > 0) {
            lines.add("yield_obstacle", commitObstacle().orElse(""));
        }
        boolean isFinal = side.stage()
                .map(stage -> !stage.needsSource() && side.isStageCommitted())
                .orElse(true);
        if (side.masterEpoch() > 0 && isFinal) {
            dataset.runtimeState()
                    .handover()
                    .takeover()
                    .flatMap(Takeover::parse)
                    .ifPresent(takeover -> lines.add("source_takeover", takeover.text()));
        }
    }

    private String note() {
        return session.map(SourceSession::cutoverNote)
                .filter(note -> !note.isEmpty())
                .or(() -> result().map(ImportRecord.Result::note))
                .orElse("");
    }
}
