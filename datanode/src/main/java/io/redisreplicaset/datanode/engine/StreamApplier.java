package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.clients.BlockedClients;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.dispatch.PipelinePrefetcher;
import io.redisreplicaset.datanode.engine.expiry.Eviction;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// The engine as a replica sees it: applies commands that a master has already accepted. AOF replay and slot import use
/// it too. Main thread only.
public final class StreamApplier {
    public static final String SCRIPT_HOLDS_UPSTREAM = "a script is running";

    private final Environment env;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final PauseGate pause;
    private final ServerState state;
    private final Dispatcher dispatcher;
    private final Iteration iteration;
    private final BlockedClients blocked;
    private final Eviction eviction;
    private final Sessions sessions;
    private boolean isApplying;

    StreamApplier(
            Environment env,
            WritePath writePath,
            MemoryLimits memoryLimits,
            PauseGate pause,
            ServerState state,
            Dispatcher dispatcher,
            Iteration iteration,
            BlockedClients blocked,
            Eviction eviction,
            Sessions sessions) {
        this.env = env;
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.pause = pause;
        this.state = state;
        this.dispatcher = dispatcher;
        this.iteration = iteration;
        this.blocked = blocked;
        this.eviction = eviction;
        this.sessions = sessions;
    }

    /// Returns why this replica cannot apply replicated commands right now, such as a running script. Empty if it can.
    public String holdReason() {
        if (isInScript()) {
            return SCRIPT_HOLDS_UPSTREAM;
        }
        if (writePath.aofBuffer().holdsUpstream()) {
            return "the disk is behind with the append-only file";
        }
        if (writePath.backPressure().isAtLimit()) {
            return "a replica of this node is catching up";
        }
        if (memoryLimits
                .upstreamThrottle()
                .holds(env.settings().needsQuorum(), env.clock().nanos())) {
            return "a snapshot needs the memory that further writes would take";
        }
        return pause.isPausedByClient(env.clock().unixMillis()) ? "CLIENT PAUSE" : "";
    }

    /// Prepares this replica to apply a batch of replicated commands that arrived together.
    public void beginBurst() {
        iteration.beginWork(true);
        dispatcher.beginBurst();
    }

    /// Runs one replicated command on this replica, and discards its reply.
    ///
    /// @return null on success, otherwise the failure. If several commands inside a transaction or script fail, it
    ///     is the most severe one
    @Nullable
    public UnappliedCommand apply(Client upstream, Request request, RespWriter discarded) {
        memoryLimits.upstreamThrottle().commandEnded();
        isApplying = true;
        dispatcher.run(upstream, request, discarded);
        isApplying = false;
        blocked.serve();
        return dispatcher.failures().takeUnapplied();
    }

    /// See [Eviction#evictIfNeeded].
    public boolean evictIfNeeded() {
        return eviction.evictIfNeeded();
    }

    public boolean isInScript() {
        return dispatcher.scriptYield().isActive();
    }

    boolean isApplying() {
        return isApplying;
    }

    /// Whether a master would reject writes now, because the last RDB save or AOF write failed.
    public boolean hasDiskError() {
        return state.failedToSave() || !writePath.aofBuffer().writeError().isEmpty();
    }

    /// Allocates large replicated arguments. One waits while a snapshot needs its memory.
    public SharedBytes.Source arguments() {
        return SharedBytes.Source.of(
                memoryLimits.reservations()::allocateForStream, memoryLimits.upstreamThrottle()::pausesArgument);
    }

    public PipelinePrefetcher prefetcher() {
        return sessions.engine().prefetcher();
    }

    public void disconnected(Client upstream) {
        memoryLimits.upstreamThrottle().commandEnded();
        sessions.disconnected(upstream);
    }
}
