package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.Permit;
import io.redisreplicaset.datanode.membership.SelfElection;
import java.util.List;

/// Runs the [SelfElection] after each heartbeat reply, with what it must know of the server.
final class MemberElection {
    private final Settings settings;
    private final BusyClock busy;
    private final PauseGate pause;
    private final DatasetState state;
    private final MemberMachine machine;
    private final long busyTimeoutMillis;

    MemberElection(Settings settings, BusyClock busy, PauseGate pause, DatasetState state, MemberMachine machine) {
        this.settings = settings;
        this.busy = busy;
        this.pause = pause;
        this.state = state;
        this.machine = machine;
        this.busyTimeoutMillis = BusyLimits.of(settings).busyMillis();
    }

    /// Takes over the permit of the previous process.
    void restore() {
        NodeMembership membership = machine.membership();
        machine.saved()
                .restore(
                        SavedState.Part.PERMIT,
                        membership.nodeId(),
                        text -> membership.permits().restore(Permit.parse(text)));
    }

    void peerAnswered(HeartbeatAnswer answer, long nowNanos) {
        boolean runsScript = busy.work() != BusyClock.Work.COMMAND;
        MemberReplication replication = machine.ports().replication();
        boolean canChangeRole = !runsScript
                && !replication.isReplacingData()
                && !state.hasUnloadedFiles()
                && machine.disk().canPromise();
        LinkReport link = replication.link();
        var conditions = new SelfElection.Conditions(
                canChangeRole,
                link.isInFullSync(),
                link.pendingBytes(),
                machine.ports().saves().stopsWrites(),
                settings.getLong(Directives.REPLICA_PRIORITY),
                busyTimeoutMillis);
        List<Effect> effects = machine.membership().election().step(answer, conditions, nowNanos);
        if (!effects.isEmpty()) {
            machine.applyEffects(effects);
            // As after FENCE and PROMOTE, no CLIENT PAUSE may delay the new epoch's writes or acks.
            pause.end();
        }
    }
}
