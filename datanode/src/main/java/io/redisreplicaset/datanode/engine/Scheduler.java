package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.engine.clients.WaitingClients;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.expiry.MemoryReclaimer;
import io.redisreplicaset.datanode.engine.limits.ClientEviction;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;

/// The engine as the event loop sees it: what runs between requests, and how long the loop may sleep. Main thread only.
public final class Scheduler {
    private final Clock clock;
    private final Diagnostics diagnostics;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final Invalidations invalidations;
    private final EnginePorts ports;
    private final Dispatcher dispatcher;
    private final Iteration iteration;
    private final Cron cron;
    private final WaitingClients waiting;
    private final MemoryReclaimer reclaimer;
    private final ClientEviction clientEviction;
    private Runnable connections = () -> {};

    Scheduler(
            Clock clock,
            Diagnostics diagnostics,
            WritePath writePath,
            MemoryLimits memoryLimits,
            Invalidations invalidations,
            EnginePorts ports,
            Dispatcher dispatcher,
            Iteration iteration,
            Cron cron,
            WaitingClients waiting,
            MemoryReclaimer reclaimer,
            ClientEviction clientEviction) {
        this.clock = clock;
        this.diagnostics = diagnostics;
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.invalidations = invalidations;
        this.ports = ports;
        this.dispatcher = dispatcher;
        this.iteration = iteration;
        this.cron = cron;
        this.waiting = waiting;
        this.reclaimer = reclaimer;
        this.clientEviction = clientEviction;
    }

    /// Runs the background work, such as expiry, eviction and timeouts, at the end of each event-loop iteration.
    /// All ready connections have been served by then.
    public void endOfIteration() {
        iteration.beginWork(false);
        dispatcher.betweenIterations(true);
        long now = clock.nanos();

        diagnostics.busy().markResponsive(now);
        iteration.stampAnnouncements();
        cron.runIfDue(now);
        writePath.readBarrier().appendIfDue();
        for (EventLoopTask part : ports.tasks()) {
            part.endOfIteration(now);
        }
        memoryLimits.writeThrottle().demand().forget();
        waiting.serve(now);
        memoryLimits.uploads().resume();
        waiting.unblocked().resumeAll();
        if (waiting.parked().hasAckWaiters()) {
            flushStream();
        }
        invalidations.endOfIteration();
        iteration.endCommands();
        writePath.replyGate().expire(now);
        memoryLimits.pressure().poll(now);
        reclaimer.endOfIteration();
        writePath.replyGate().endBurst();
        dispatcher.betweenIterations(false);
    }

    /// Checks the clients' memory usage after output has been flushed to the sockets. At this point, only output
    /// that clients have not read yet is still buffered.
    public void outputIsSent() {
        if (cron.hasTicked()) {
            memoryLimits.use().sample();
        }
        clientEviction.keepWithinLimit(cron.hasTicked());
        iteration.endWork();
    }

    /// How many nanoseconds the event loop may wait for network I/O before a timer or background task is due.
    public long maySleepNanos() {
        long now = clock.nanos();
        long nanos =
                writePath.readBarrier().isDue() || memoryLimits.uploads().isDue() ? 0 : cron.nanosUntilNextRun(now);
        nanos = Math.min(nanos, reclaimer.untilNextNanos(now));
        nanos = Math.min(nanos, waiting.nanosUntilNextRun(now));
        for (EventLoopTask part : ports.tasks()) {
            nanos = Math.min(nanos, part.nanosUntilNextRun(now));
        }
        return nanos;
    }

    /// Sends what was deferred while requests kept arriving. Called when the event loop has found no more work.
    ///
    /// @param nanos the last result of [#maySleepNanos]
    /// @return how long the event loop may sleep now
    public long beforeSleep(long nanos) {
        return ports.replication().offerStream(Occasion.BEFORE_SLEEP, clock.nanos()) ? maySleepNanos() : nanos;
    }

    /// Sends all deferred writes to all replicas.
    public void flushStream() {
        ports.replication().flushStream();
    }

    public long commandsProcessed() {
        return diagnostics.stats().commandsProcessed;
    }

    /// Whether the next event may be one that a write's reply waits for: an acknowledgement or an fsync on a master,
    /// the replication stream or a proxied reply on a replica.
    public boolean isOnCommitPath() {
        return writePath.replyGate().heldReplies() > 0
                || waiting.parked().hasAckWaiters()
                || ports.replication().isReplica();
    }

    /// Sets the callback that serves other clients during a long script.
    ///
    /// @param serving handles network I/O for other clients. It is called periodically while a long script runs
    public void onScriptYield(Runnable serving) {
        connections = serving;
    }

    /// Serves other connections while a long script yields.
    ///
    /// @param refusesClients whether clients get `-BUSY` instead of waiting
    void duringScript(boolean refusesClients) {
        flushStream();
        dispatcher.scriptYield().holdClients(!refusesClients);
        dispatcher.scriptYield().serve(() -> {
            if (ports.membership().isMember()) {
                serveSetDuringScript(refusesClients);
            }
            connections.run();
        });
    }

    /// Handles heartbeats, replication and the operator's requests while a long script runs. This is the part of
    /// [#endOfIteration] that does not access any keys.
    private void serveSetDuringScript(boolean refusesClients) {
        long now = clock.nanos();
        diagnostics.busy().markResponsive(now);
        writePath.readBarrier().appendIfDue();
        for (EventLoopTask part : ports.tasks()) {
            part.duringScript(now);
        }
        waiting.parked().serveDuringScript(refusesClients);
        waiting.unblocked().resumeAll();
    }
}
