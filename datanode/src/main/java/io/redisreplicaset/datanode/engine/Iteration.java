package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.engine.dispatch.ScriptYield;
import io.redisreplicaset.datanode.engine.info.EventLoopTimer;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.Diagnostics;

/// The current event-loop iteration: how long it has worked, and whether it has applied replicated commands.
final class Iteration {
    private final Clock clock;
    private final Diagnostics diagnostics;
    private final WritePath writePath;
    private final ReplicationControl replication;
    private final ScriptYield scriptYield;
    private final EventLoopTimer timer;
    private boolean hasAppliedStream;

    Iteration(
            Clock clock,
            Diagnostics diagnostics,
            WritePath writePath,
            ReplicationControl replication,
            ScriptYield scriptYield) {
        this.clock = clock;
        this.diagnostics = diagnostics;
        this.writePath = writePath;
        this.replication = replication;
        this.scriptYield = scriptYield;
        this.timer = new EventLoopTimer(clock, diagnostics.stats());
    }

    void beginWork(boolean appliesStream) {
        hasAppliedStream |= appliesStream;
        if (timer.begin()) {
            diagnostics.busy().begin(timer.beganNanos());
        }
        diagnostics.busy().appliesStream(appliesStream);
    }

    /// Tags new push messages, such as keyspace notifications, with the current replication offset. They are sent
    /// once enough replicas have acknowledged that offset.
    ///
    /// This is skipped during a script, because the offset does not include the script's writes yet. Messages
    /// published directly on a replica reveal no write, so they get offset 0 and do not wait.
    void stampAnnouncements() {
        writePath.replyGate().endBurst();
        if (writePath.replyGate().hasUnstamped() && !scriptYield.isActive()) {
            boolean isLocal = replication.isReplica() && !hasAppliedStream;
            writePath.replyGate().stamp(isLocal ? 0 : writePath.stream().offset(), clock.nanos());
        }
    }

    /// Called after the iteration's last command.
    void endCommands() {
        stampAnnouncements();
        hasAppliedStream = false;
    }

    void endWork() {
        diagnostics.stats().busyMillis += diagnostics.busy().end(timer.end());
    }
}
