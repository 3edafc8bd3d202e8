package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryPressure;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.source.SourceAccess;
import java.util.Optional;

/// Replicates from an external server (the source) while this node is master and the coordinator has sent the source's
/// address. Main thread only, and called only after the data is loaded.
public final class Importer implements EventLoopTask {
    private static final long NANOS_A_SECOND = 1_000_000_000L;

    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryPressure pressure;
    private final ClientRegistry clients;
    private final SourcePorts ports;
    private final SourcePorts.Member member;
    private Optional<SourceConfig> sourceConfig = Optional.empty();
    private Optional<SourceSession> session = Optional.empty();
    private String outcome = "";
    private long lastOffset;
    private long lastGrownNanos;
    private boolean hasAppended;

    /// The connection settings for the external server to import from.
    ///
    /// @param epoch the only master epoch in which these credentials are used: the Secrets may change before a
    ///     later one
    private record SourceConfig(SourceAccess access, UpstreamConnection.Connector connector, long epoch) {}

    public Importer(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            WritePath writePath,
            MemoryPressure pressure,
            ClientRegistry clients,
            SourcePorts ports,
            SourcePorts.Member member) {
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.writePath = writePath;
        this.pressure = pressure;
        this.clients = clients;
        this.ports = ports;
        this.member = member;
    }

    // ------------------------------------------------------------------ commands from the coordinator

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
        session.ifPresent(SourceSession::leave);
    }

    /// Closes the session with the source, because the import stage or connection settings have changed.
    void resetSession() {
        session.ifPresent(SourceSession::close);
        session = Optional.empty();
        outcome = "";
    }

    /// @return false if there is no session with the source to cut over from
    boolean cutOver(boolean fences) {
        session.ifPresent(present -> present.cutOver(fences));
        return session.isPresent();
    }

    void cancelCutover() {
        session.ifPresent(SourceSession::cancelCutover);
    }

    /// Forces the cut-over: accepts writes with the data received so far, without fencing the source.
    void force() {
        unlink();
        member.applyEffects(member.side().cutOver());
        outcome = "forced: writes not yet received from the source are missing, and the source was "
                + "not closed for writes";
        env.log().warning("Cut over, " + outcome);
    }

    /// A short ID of the current data set. It changes with each new master and whenever the data is replaced.
    String dataName() {
        return ports.lineage().history().id().hex().substring(0, 8);
    }

    // ------------------------------------------------------------------ event loop

    @Override
    public void tick(long nowNanos) {
        session.ifPresent(present -> present.tick(nowNanos));
        SourceSide side = member.side();
        if (writePath.stream().offset() != lastOffset || side.masterEpoch() == 0 || !side.isRelaying()) {
            lastOffset = writePath.stream().offset();
            lastGrownNanos = nowNanos;
        }
        // Keep the replicas from timing out while the external source is silent. The keepalive is an epoch marker,
        // because a PING would be counted as part of the source's replication offset.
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
                && side.stage().filter(SourceStage::needsSource).isPresent());
        if (session.isEmpty() && side.mayLink()) {
            session = sourceConfig.map(known -> new SourceSession(
                    env,
                    stats,
                    dataset,
                    writePath,
                    pressure,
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
            outcome = note();
            session = Optional.empty();
        }
    }

    /// Returns 0 if imported data was just appended to the replication stream: replicas were already served in this
    /// event-loop iteration, so another is needed to send it.
    @Override
    public long nanosUntilNextRun(long nowNanos) {
        if (session.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return hasAppended ? 0 : session.get().nanosUntilNextRun(nowNanos);
    }

    // ------------------------------------------------------------------ status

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
                                .orElse(SourceReport.Link.NONE),
                        session.map(SourceSession::cutoverStage).orElse("none"),
                        session.map(SourceSession::cutoverKind).orElse(""),
                        note()));
    }

    private String note() {
        return session.map(SourceSession::cutoverNote)
                .filter(note -> !note.isEmpty())
                .orElse(outcome);
    }
}
