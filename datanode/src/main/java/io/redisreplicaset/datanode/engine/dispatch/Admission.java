package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryPressure;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.engine.propagation.ReadBarrier;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.LoadProgress;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptCode;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a command may run: checks authentication first, then the node's current role and state.
public final class Admission {

    private final WritePath writePath;
    private final ServerState now;
    private final AccessControl access;
    private final AofBuffer aofBuffer;
    private final BackPressure backPressure;
    private final MemoryUse memoryUse;
    private final MemoryPressure pressure;
    private final LoadProgress load;
    private final BooleanSupplier evictIfNeeded;
    private final TypeAdmission types;

    /// Null outside cluster mode.
    private final @Nullable SlotRouter router;

    private boolean hadMemory = true;

    /// @param evictIfNeeded evicts keys if needed, and returns whether the data set may grow
    public Admission(
            ServerState serverState,
            LoadProgress loadProgress,
            WritePath writePath,
            MemoryLimits memoryLimits,
            AccessControl access,
            ClusterState cluster,
            BooleanSupplier evictIfNeeded) {
        this.writePath = writePath;
        this.now = serverState;
        this.access = access;
        this.router =
                cluster.isEnabled() ? new SlotRouter(cluster, () -> routesAsReplica(serverState, writePath)) : null;
        this.aofBuffer = writePath.aofBuffer();
        this.backPressure = writePath.backPressure();
        this.memoryUse = memoryLimits.use();
        this.pressure = memoryLimits.pressure();
        this.load = loadProgress;
        this.evictIfNeeded = evictIfNeeded;
        this.types = new TypeAdmission(serverState);
    }

    /// With `linearizable-reads`, a replica also redirects while an election leaves it without an upstream. A cluster
    /// client would take any other reply for the master's.
    private static boolean routesAsReplica(ServerState server, WritePath writePath) {
        return server.isReplica()
                || (writePath.readBarrier().isEnabled() && server.gate().hasReplicaRole());
    }

    /// Checks that the command may run now.
    ///
    /// @param servesDuringScript true if another client's script is running. Eviction is then skipped, because it
    ///     could delete that script's keys and replicate its writes in two parts
    /// @return false if the command must wait for other shards, and be checked again
    /// @throws ErrorReply the command may not run
    boolean admit(Client client, EffectiveFlags flags, Request request, boolean servesDuringScript, long nowNanos) {
        CommandSpec spec = flags.spec();
        if (!servesDuringScript && !client.isRetrying()) {
            pressure.poll(nowNanos);
        }
        if (client.isUpstream()) {
            requireReplicable(flags);
            types.require(client, flags, request);
            pressure.beforeStreamCommand(nowNanos);

            // A replica may be configured to evict, but replicated commands run even if eviction fails.
            boolean _ = !servesDuringScript && now.isReplica() && evictIfNeeded.getAsBoolean();
            hadMemory = true;
            return true;
        }
        if (!client.isAuthenticated() && !spec.has(CommandFlag.NO_AUTH) && access.needsLogin()) {
            throw new ErrorReply("NOAUTH Authentication required.");
        }
        access.require(client, spec, request);
        if (router != null && !router.route(client, flags, request)) {
            return false;
        }
        if (!servesDuringScript) {
            hadMemory = evictIfNeeded.getAsBoolean();
        }
        // Any command queued in MULTI uses memory, even a read.
        if (!hadMemory && (flags.isQueued() || flags.has(CommandFlag.DENYOOM))) {
            throw ErrorReply.outOfMemory();
        }
        boolean writes = flags.has(CommandFlag.WRITE);
        // PING also fails on a disk error, so that health checks see the problem.
        if (spec.has(CommandFlag.HEALTH_CHECK)) {
            requireDisk();
        }
        if (writes) {
            requireDisk();
            if (lacksGoodReplicas() && (client.isRetrying() || !isChangingMaster(nowNanos))) {
                throw tooFewReplicas();
            }
            requireWritableRole();
            requireKeysWithinLimit(spec, request);
            types.require(client, flags, request);
        }

        if (spec.has(CommandFlag.SUBSCRIBED) && spec.has(CommandFlag.PUBSUB)) {
            requireChannelsWithinLimit(spec, request);
        }
        if (client.isInSubscribedMode() && !spec.has(CommandFlag.SUBSCRIBED)) {
            throw new ErrorReply("ERR Can't execute '" + spec.name()
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET"
                    + " are allowed in this context");
        }
        if (flags.lacks(CommandFlag.STALE)) {
            requireFreshData();
        }
        if (needsEndOfLoad(flags) && !waitsThroughLoad(client)) {
            throw ErrorReply.loading();
        }
        if ((client.isReplica() || client.isMonitor()) && flags.isData()) {
            throw new ErrorReply("ERR Replica can't interact with the keyspace");
        }
        return true;
    }

    /// Returns the slot checks for the script that `in` runs; null if it needs none.
    @Nullable
    ScriptSlots beginScript(Invocation in, ScriptCode code) {
        return router == null || in.client().isUpstream() ? null : router.beginScript(in, code);
    }

    TypeAdmission types() {
        return types;
    }

    boolean needsEndOfLoad(EffectiveFlags flags) {
        return (now.isLoading() && flags.lacks(CommandFlag.LOADING))
                || (flags.has(CommandFlag.NO_ASYNC_LOADING) && now.isLoadingSnapshot());
    }

    boolean waitsThroughLoad(Client client) {
        return load.isBrief() && isFirstAttempt(client) && !client.isControl();
    }

    /// A subscribed channel's name stays on the heap, and is copied where nothing can be refused, as for RESET.
    private void requireChannelsWithinLimit(CommandSpec spec, Request request) {
        long max = memoryUse.bufferLimits().channelBytes();
        for (int i = 1; i < request.count(); i++) {
            if (request.length(i) > max) {
                throw ErrorReply.ofMemoryLimit("OOM '" + spec.name() + "' is limited to names of " + max
                        + " bytes on a node of this size, got " + request.length(i));
            }
        }
    }

    /// Enforces the key length limit on writes. A longer key loaded from an RDB can still be read and deleted.
    ///
    /// @throws ErrorReply a write names a key that is too long
    void requireKeysWithinLimit(CommandSpec spec, Request request) {
        long max = memoryUse.bufferLimits().nameBytes();
        if (request.argumentBytes() <= max || spec.has(CommandFlag.FREES_MEMORY)) {
            return;
        }
        spec.findKeys(request, at -> {
            if (request.length(at) > max) {
                throw ErrorReply.ofMemoryLimit("ERR key length is limited to " + max
                        + " bytes on a node of this size, got " + request.length(at));
            }
        });
    }

    private void requireDisk() {
        if (now.failedToSave()) {
            throw notSaved();
        }
        if (!aofBuffer.writeError().isEmpty()) {
            throw new ErrorReply("MISCONF Errors writing to the AOF file: " + aofBuffer.writeError());
        }
    }

    private static ErrorReply notSaved() {
        return new ErrorReply(
                "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk."
                        + " Commands that may modify the data set are disabled, because this instance is configured to"
                        + " report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error"
                        + " option). Please check the Redis logs for details about the RDB error.");
    }

    /// Checks that this node currently accepts writes.
    ///
    /// @throws ErrorReply writes are currently rejected: MISCONF, NOREPLICAS or READONLY
    void requireWritable() {
        requireDisk();
        if (lacksGoodReplicas()) {
            throw tooFewReplicas();
        }
        requireWritableRole();
    }

    private static ErrorReply tooFewReplicas() {
        return new ErrorReply("NOREPLICAS Not enough good replicas to write.");
    }

    private void requireWritableRole() {
        if (now.isReplica() && now.replicaIsReadOnly()) {
            throw new ErrorReply("READONLY You can't write against a read only replica.");
        }
    }

    private boolean lacksGoodReplicas() {
        return !now.isReplica() && now.lacksGoodReplicas();
    }

    /// Whether a change of master is in progress or just ended. Replicas reconnect then, so a write waits for
    /// `min-replicas-to-write` to be met instead of failing with -NOREPLICAS.
    private boolean isChangingMaster(long nowNanos) {
        return awaitsReplicas(nowNanos) || now.gate().verdict(nowNanos) instanceof WriteVerdict.Park;
    }

    boolean awaitsReplicas(long nowNanos) {
        return writePath.mastership().isNew(nowNanos) && lacksGoodReplicas();
    }

    /// Checks that this node may accept a write from a script. A script cannot wait, so a write that would normally
    /// be delayed is rejected.
    ///
    /// The write is still allowed during the pause for a planned switchover, because the operator waits for a
    /// running script to finish.
    ///
    /// @throws ErrorReply this node does not accept writes now
    void requireOpenSet(long nowNanos) {
        DataGate gate = now.gate();
        if (gate.isClosed(nowNanos)
                && gate.scriptMember()
                        .filter(member -> member.isOnlyPaused(nowNanos))
                        .isEmpty()) {
            throw new ErrorReply(
                    gate.verdict(nowNanos) instanceof WriteVerdict.Refuse(String error)
                            ? error
                            : "ERR Writes are briefly paused on this node, and a running script can't wait");
        }
    }

    /// Checks that this node may serve its data, which may be stale on a replica.
    ///
    /// @throws ErrorReply the replication link is down and `replica-serve-stale-data` is off
    void requireFreshData() {
        if (now.hidesStaleData()) {
            throw new ErrorReply("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
        }
    }

    boolean hidesStaleData() {
        return now.hidesStaleData();
    }

    /// Whether `maxmemory` allowed the data set to grow when the current request was admitted.
    boolean hadMemory() {
        return hadMemory;
    }

    /// Whether this data node is a member of a set, where a failover can discard a broken transaction.
    boolean canRollBack() {
        return now.gate().scriptMember().isPresent();
    }

    /// Rejects commands that do not belong in a replication stream, such as admin commands. Replicated commands
    /// skip all other checks, so only data commands and helpers such as MULTI are allowed.
    private static void requireReplicable(EffectiveFlags flags) {
        if (!flags.isData() && !flags.has(CommandFlag.STREAM_FRAMING)) {
            throw new ErrorReply("ERR '" + flags.spec().name() + "' is not allowed in the replication stream");
        }
    }

    /// The last check, for a request that [HoldRules] does not hold.
    ///
    /// @throws ErrorReply the replicas have stalled, or the state of the replica set forbids the request
    void requireAvailable(Client client, EffectiveFlags flags, long nowNanos) {
        if (exceedsLagLimit(client, flags, nowNanos)) {
            backPressure.requireProgress();
        }
        if (isGated(client, nowNanos) && verdictOn(flags, nowNanos) instanceof WriteVerdict.Refuse(String error)) {
            if (client.connection().asksForMaster()
                    && now.gate().readVerdict(nowNanos) instanceof WriteVerdict.Refuse) {
                // Client pools reuse a connection after an error, but only a new one can reach the new master.
                client.closeAfterReply();
            }
            throw new ErrorReply(error);
        }
        if (isGated(client, nowNanos) && isRead(flags) && now.gate().awaitsData()) {
            throw ErrorReply.loading();
        }
        if (isGated(client, nowNanos) && writePath.readBarrier().isEnabled()) {
            requireLinearizable(client, flags);
        }
    }

    /// Rejects a read that the [ReadBarrier] cannot confirm, unless the client reads from a replica.
    private void requireLinearizable(Client client, EffectiveFlags flags) {
        if (!client.isOrdinary() || !ReadBarrier.revealsData(flags.spec())) {
            return;
        }
        boolean asksForMaster = client.connection().asksForMaster();
        Optional<String> refusal = now.gate().refusalOfLinearizableRead(asksForMaster);
        if (refusal.isPresent()) {
            if (asksForMaster) {
                client.closeAfterReply();
            }
            throw new ErrorReply(refusal.get());
        }
    }

    boolean exceedsLagLimit(Client client, EffectiveFlags flags, long nowNanos) {
        return backPressure.isAtLimit()
                && waitsForReplicas(client, flags)
                && !now.gate().isClosed(nowNanos);
    }

    /// Whether replication's flow control applies. A replica's own clients add nothing to its stream.
    boolean waitsForReplicas(Client client, EffectiveFlags flags) {
        return isFirstAttempt(client) && !now.isReplica() && addsToStream(flags);
    }

    /// Whether a client has just sent the request. One that resumes, such as BLPOP, is not throttled again.
    static boolean isFirstAttempt(Client client) {
        return client.kind() == Client.Kind.NORMAL && !client.isRetrying();
    }

    /// Whether the client's requests need a verdict from the [DataGate].
    boolean isGated(Client client, long nowNanos) {
        return nowNanos >= now.gate().writesOpenUntilNanos() && client.kind() == Client.Kind.NORMAL;
    }

    /// The [DataGate]'s verdict; null for a request that neither reads nor writes.
    @Nullable
    WriteVerdict verdictOn(EffectiveFlags flags, long nowNanos) {
        if (addsToStream(flags)) {
            return now.gate().verdict(nowNanos);
        }
        return isRead(flags) ? now.gate().readVerdict(nowNanos) : null;
    }

    /// Whether the request must wait because this master may not advance its replication offset now.
    boolean awaitsOpenWrites(EffectiveFlags flags, long nowNanos) {
        return (addsToStream(flags) || needsReadBarrier(flags.spec()))
                && now.gate().verdict(nowNanos) instanceof WriteVerdict.Park;
    }

    /// Whether the command is a write or, like PUBLISH, may append to this master's replication stream.
    private boolean addsToStream(EffectiveFlags flags) {
        return flags.has(CommandFlag.WRITE) || (!now.isReplica() && flags.has(CommandFlag.MAY_REPLICATE));
    }

    /// Whether the command is a linearizable read, or may turn out to be one. It then waits while writes are paused.
    boolean needsReadBarrier(CommandSpec spec) {
        return writePath.readBarrier().covers(spec);
    }

    /// Whether the command may return keyspace data.
    private static boolean isRead(EffectiveFlags flags) {
        return flags.has(CommandFlag.READONLY) || flags.has(CommandFlag.RUNS_SCRIPT);
    }
}
