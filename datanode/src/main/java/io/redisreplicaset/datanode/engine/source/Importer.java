package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EnginePart;
import io.redisreplicaset.datanode.engine.upstream.UpstreamConnection;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.source.SourceAccess;
import java.util.Optional;

/// Follows the source while this node is the master of a set that has one, and the coordinator has said where it is.
/// Owned by the engine's thread, and called only once the data are loaded.
public final class Importer implements EnginePart {
    private static final long NANOS_A_SECOND = 1_000_000_000L;

    private final EngineCore core;
    private final SourcePorts ports;
    private final SourcePorts.Member member;
    private Optional<Way> way = Optional.empty();
    private Optional<SourceSession> session = Optional.empty();
    private String outcome = "";
    private long lastOffset;
    private long lastGrownNanos;
    private boolean hasAppended;

    /// @param epoch it holds for that mastership: a later one may be long after the Secrets have changed
    private record Way(SourceAccess access, UpstreamConnection.Connector connector, long epoch) {}

    public Importer(EngineCore core, SourcePorts ports, SourcePorts.Member member) {
        this.core = core;
        this.ports = ports;
        this.member = member;
    }

    // ------------------------------------------------------------------ what it is told

    /// @throws IllegalArgumentException the certificates or the key can't be used
    void link(SourceAccess access) {
        if (way.filter(known -> known.access().equals(access)).isEmpty()) {
            Way next = new Way(access, ports.network().to(access), member.side().masterEpoch());
            beginAnew();
            way = Optional.of(next);
        }
    }

    void unlink() {
        way = Optional.empty();
        session.ifPresent(SourceSession::leave);
    }

    /// What the link was doing rests on a stage that is over.
    void beginAnew() {
        session.ifPresent(SourceSession::close);
        session = Optional.empty();
        outcome = "";
    }

    /// @return false where there is no link that it could run on
    boolean cutOver(boolean fences) {
        session.ifPresent(present -> present.cutOver(fences));
        return session.isPresent();
    }

    void cancelCutover() {
        session.ifPresent(SourceSession::cancelCutover);
    }

    /// Opens writes with what is here.
    void force() {
        unlink();
        member.carryOut(member.side().cutOver());
        outcome = "forced: what the source had beyond this is not here, and it was not closed for writes";
        core.log().warning("Cut over, " + outcome);
    }

    /// What a copy of the data is known by: it changes with each mastership, and whenever they are replaced.
    String dataName() {
        return ports.lineage().history().id().hex().substring(0, 8);
    }

    // ------------------------------------------------------------------ turns

    @Override
    public void tick(long nowNanos) {
        session.ifPresent(present -> present.tick(nowNanos));
        SourceSide side = member.side();
        if (core.stream().offset() != lastOffset || side.masterEpoch() == 0 || !side.isRelaying()) {
            lastOffset = core.stream().offset();
            lastGrownNanos = nowNanos;
        }
        // Replicas give up a link that is silent, and a PING of this node's own would count as a byte of the source.
        long silenceNanos = core.settings().whole(Directives.REPL_TIMEOUT_SECONDS) * NANOS_A_SECOND / 3;
        if (nowNanos - lastGrownNanos > silenceNanos) {
            member.carryOut(side.reached(side.position().orElseThrow()));
        }
    }

    @Override
    public void endOfTurn(long nowNanos) {
        hasAppended = false;
        if (way.isEmpty() && session.isEmpty()) {
            return;
        }
        SourceSide side = member.side();
        way = way.filter(known -> known.epoch() == side.masterEpoch()
                && side.stage().filter(SourceStage::needsSource).isPresent());
        if (session.isEmpty() && side.mayLink()) {
            session = way.map(known -> new SourceSession(core, ports, member, known.access(), known.connector()));
        }
        long before = core.stream().offset();
        session.ifPresent(present -> present.endOfTurn(nowNanos));
        hasAppended = core.stream().offset() != before;
        if (session.filter(SourceSession::isOver).isPresent()) {
            outcome = note();
            session = Optional.empty();
        }
    }

    /// Replicas have had their share of this turn already.
    @Override
    public long wantsTurnWithinNanos(long nowNanos) {
        if (session.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return hasAppended ? 0 : session.get().wantsTurnWithinNanos(nowNanos);
    }

    // ------------------------------------------------------------------ what it tells

    /// Empty unless this is the master of a set that has to do with a source.
    public Optional<SourceReport> report() {
        SourceSide side = member.side();
        return side.stage()
                .filter(_ -> side.masterEpoch() > 0)
                .map(stage -> new SourceReport(
                        stage,
                        side.isSettled(),
                        way.map(known -> known.access().token()).orElse(""),
                        session.map(present -> present.link(core.clock().nanos()))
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
