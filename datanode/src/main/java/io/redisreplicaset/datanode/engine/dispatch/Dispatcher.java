package io.redisreplicaset.datanode.engine.dispatch;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.command.client.OvertakenWrite;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.expiry.Expiry;
import io.redisreplicaset.datanode.engine.limits.AtomicWork;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.WriteAttempt;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Processes a request: looks up its command, checks whether it may run now, and executes it.
///
/// The checks run in the same order as in Redis, because clients depend on which error they get.
public final class Dispatcher {
    /// How long pipelined requests may share one cached wall-clock reading.
    private static final long CLOCK_READING_NANOS = 1_000_000;

    private final ServerContext node;
    private final CommandLookup lookup;
    private final CommandFailures failures;
    private final Expiry expiry;
    private final Admission admission;
    private final Propagation propagation;
    private final HoldRules holdRules;
    private final Monitors monitors;
    private final CommandTimeLimit timeLimit;
    private final Clock clock;
    private final Client serverClient;
    private final MemoryLimits memoryLimits;
    private final ScriptYield scriptYield;
    private final RequestProgress progress;
    private final RequestMemory requestMemory;
    private final AtomicWork work;
    private final WriteAttempt attempt;
    private final TrafficStats traffic;
    private final TrafficRecorder trafficRecorder;

    /// The reusable execution context for commands that a script calls.
    private final Invocation scripted;

    /// Holds the Pub/Sub messages that a request sends to its own client, which must follow the reply.
    private final RespWriter ownMessages;

    private Burst burst;

    /// Caches `latency-tracking`, which every command checks.
    private boolean tracksLatencies;

    /// The current client's hard output buffer limit. A larger reply disconnects it.
    private int maxOutputBytes = Integer.MAX_VALUE;

    /// The state of the current batch of pipelined requests. Requests served during a script get a separate instance.
    private final class Burst {
        /// The execution context for a command that the client sent directly, outside EXEC or a script.
        final Invocation invocation = newInvocation();

        /// The execution context for the queued commands that EXEC runs.
        final Invocation nested = newInvocation();

        final MutedReplies muted = new MutedReplies(memoryLimits);

        /// Whether any request in the batch has read or written keys.
        boolean touchedData;

        long nowMillis;
        long lastNanos;

        /// When `nowMillis` was read.
        long readNanos;
    }

    public Dispatcher(
            Clock clock,
            WritePath writePath,
            MemoryLimits memoryLimits,
            ServerContext node,
            Expiry expiry,
            Admission admission,
            PauseGate pause,
            Monitors monitors,
            CommandTimeLimit timeLimit,
            Client serverClient) {
        this.timeLimit = timeLimit;
        this.node = node;
        this.lookup = new CommandLookup(node);
        this.failures = new CommandFailures(node, memoryLimits);
        this.requestMemory = new RequestMemory(memoryLimits.reservations(), node.keyspace(), writePath.propagation());
        this.work = memoryLimits.reservations().work();
        this.attempt = memoryLimits.reservations().attempt();
        this.traffic = node.traffic();
        this.trafficRecorder = new TrafficRecorder(traffic, clock);
        this.expiry = expiry;
        this.admission = admission;
        this.propagation = writePath.propagation();
        this.monitors = monitors;
        this.clock = clock;
        this.serverClient = serverClient;
        this.memoryLimits = memoryLimits;
        this.scriptYield = new ScriptYield(node.replication(), propagation, this::inSeparateBurst);
        this.holdRules = new HoldRules(clock, pause, scriptYield, admission, writePath, memoryLimits, node.clients());
        this.progress = scriptYield.progress();
        this.ownMessages = memoryLimits.newReplies(512);
        this.burst = new Burst();
        this.scripted = newInvocation();
        scripted.servesScripts();
    }

    private Invocation newInvocation() {
        CommandSpec placeholder =
                define(CommandGroup.SERVER, "none", 1, "", "").container().spec();
        return new Invocation(node, expiry, timeLimit::spend, serverClient, placeholder, new RespWriter(16));
    }

    /// Begins a burst: a batch of requests received together from one client.
    public void beginBurst() {
        burst.touchedData = false;
        readClocks();
    }

    /// Sets the output limit for the current client's replies.
    ///
    /// @param bytes the current client's hard output buffer limit; 0 for none
    public void maxOutput(long bytes) {
        maxOutputBytes = bytes == 0 ? Integer.MAX_VALUE : (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    /// Refreshes the cached time. Also call it before running a request in the middle of another client's batch.
    public void readClocks() {
        burst.nowMillis = clock.unixMillis();
        burst.lastNanos = clock.nanos();
        burst.readNanos = burst.lastNanos;
        node.keyspace().access().now(burst.nowMillis);
        tracksLatencies = node.settings().isOn(Directives.LATENCY_TRACKING);
    }

    public boolean touchedData() {
        return burst.touchedData;
    }

    /// Counts the client's last command towards the current burst, which sends its deferred reply.
    public void resumeCommandOf(Client client) {
        CommandSpec waited = client.lastCommand();
        burst.touchedData |= waited != null && revealsData(waited);
    }

    private boolean revealsData(CommandSpec spec) {
        return spec.isData() || admission.needsReadBarrier(spec);
    }

    public long nowMillis() {
        return burst.nowMillis;
    }

    public long burstNanos() {
        return burst.lastNanos;
    }

    public CommandFailures failures() {
        return failures;
    }

    /// Runs one request, or queues or refuses it.
    public void run(Client client, Request request, RespWriter reply) {
        if (request.count() == 0) {
            return;
        }
        boolean isMuted = client.replyMode() != Client.ReplyMode.ON;
        RespWriter replyTarget = isMuted ? burst.muted.mute(client) : reply;
        int replyMark = replyTarget.length();
        CommandSpec spec = null;
        try {
            Command command = lookup.find(client, request);
            spec = command.spec();
            client.lastCommand(spec);
            if (!spec.acceptsArity(request.count())) {
                throw ErrorReply.wrongArity(spec.name());
            }
            if (request.hasOffHeap()) {
                requestMemory.makeReadable(spec, client, request);
            }
            EffectiveFlags flags = command.flagsFor(node, request, client.transaction());
            spec = flags.spec();
            Transaction executed = flags.executed();
            if (executed != null) {
                requestMemory.reserve(executed);
            }
            boolean isAdmitted = admission.admit(client, flags, request, scriptYield.isActive(), burst.lastNanos);
            if (!scriptYield.isActive()) {
                node.invalidations().beforeCommand(client);
                replyMark = replyTarget.length();
            }
            HoldReason reason = isAdmitted
                    ? holdRules.reasonToHold(client, flags, request, burst.nowMillis, burst.lastNanos)
                    : HoldReason.CLUSTER;
            if (reason != null) {
                hold(client, flags, request, reason);
                return;
            }
            if (scriptYield.refuses(spec)) {
                throw node.scripts().busy();
            }
            admission.requireAvailable(client, flags, burst.lastNanos);
            if (flags.isQueued()) {
                queue(client, spec, request, replyTarget);
            } else if (scriptYield.isActive()) {
                call(client, command, spec, request, replyTarget, burst.invocation);
            } else {
                if (HoldRules.mayWrite(flags)) {
                    beginWrite(client, spec);
                }
                progress.begin();
                work.reset();
                client.pushes().deferAnnouncements(ownMessages);
                call(client, command, spec, request, replyTarget, burst.invocation);
                commit(client, spec, replyTarget, replyMark);
                if (attempt.isPostponed() && !client.isClosing()) {
                    replyTarget.truncate(replyMark);
                    client.pushes().endDeferral();
                    memoryLimits.reservations().endRequest();
                    hold(client, flags, request, HoldReason.MEMORY);
                    return;
                }
            }
        } catch (ErrorReply refused) {
            failures.recordError(client, spec, request, refused.text());
            failures.refuse(client, spec, refused, replyTarget, replyMark);
        }
        if (!isMuted && client.replyMode() != Client.ReplyMode.ON) {
            // This request turned replies off with CLIENT REPLY, possibly inside a transaction.
            reply.truncate(replyMark);
        }
        if (!client.isBlocked() && (client.replyMode() != Client.ReplyMode.ON || isMuted)) {
            burst.muted.advanceReplyMode(client, reply, isMuted);
        }
        if (!scriptYield.isActive()) {
            client.pushes().endDeferral();
            memoryLimits.reservations().endRequest();
            node.invalidations().afterCommand(client, spec);
        }
        memoryLimits.writeThrottle().waits().forget(client);
        client.endWaitIfSending();
        if (burst.lastNanos - burst.readNanos >= CLOCK_READING_NANOS) {
            readClocks();
        }
    }

    private void hold(Client client, EffectiveFlags flags, Request request, HoldReason reason) {
        node.clients().held(client, reason);
        QueryBufferBudget queryBudget = node.clients().queryBufferBudget();
        client.block(new BlockReason.Postponed(queryBudget.keep(request), flags, queryBudget, reason));
    }

    private void beginWrite(Client client, CommandSpec spec) {
        if (!node.clients().admitWrite(client)) {
            memoryLimits.report().abandoned(client);
            client.closeAfterReply();
            throw new ErrorReply(OvertakenWrite.ERROR);
        }
        if (HoldRules.mayPostpone(client, spec)) {
            attempt.begin(client);
        }
    }

    /// Propagates the request's writes. If this master was demoted during the request, the new master may never get
    /// them, so the client is disconnected without a reply.
    private void commit(Client client, CommandSpec spec, RespWriter reply, int replyMark) {
        if (work.isBroken()) {
            failures.endBroken(client, replyMark == 0);
        }
        if (propagation.commit(spec.has(CommandFlag.TOUCHES_ARBITRARY_KEYS))) {
            client.lastWriteOffset(node.replication().offset());
        }
        if (!client.isUpstream()) {
            node.snapshots().awaitFlushSave();
        }
        if (progress.isOrphaned()) {
            reply.truncate(replyMark);
            client.closeAfterReply();
            client.connection().close();
            propagation.staysOpen(false);
        }
    }

    /// Sends the deferred reply of a command that blocked during execution.
    public void answer(Client client, RespWriter reply, Consumer<RespWriter> answer) {
        CommandSpec waited = client.lastCommand();
        if (waited != null && waited.has(CommandFlag.BLOCKING)) {
            waited.stats().called(0, tracksLatencies);
        }
        burst.muted.answer(client, reply, answer);
    }

    private static void queue(Client client, CommandSpec spec, Request request, RespWriter reply) {
        if (spec.has(CommandFlag.NO_MULTI)) {
            throw new ErrorReply("ERR Command not allowed inside a transaction");
        }
        Objects.requireNonNull(client.transaction()).queue(spec, request);
        reply.simple("QUEUED");
    }

    public void betweenIterations(boolean value) {
        scriptYield.betweenIterations(value);
        burst.invocation.releaseRequest();
        burst.nested.releaseRequest();
        scripted.releaseRequest();
    }

    public HoldRules holdRules() {
        return holdRules;
    }

    public ScriptYield scriptYield() {
        return scriptYield;
    }

    private void inSeparateBurst(Runnable requests) {
        Burst interrupted = burst;
        burst = new Burst();
        readClocks();
        try {
            requests.run();
        } finally {
            burst = interrupted;
        }
    }

    CommandLookup lookup() {
        return lookup;
    }

    /// Runs a command called by a script. Its duration also counts toward the script's.
    ///
    /// @return the monotonic time at which the command ended
    long runForScript(Client client, Command command, Request request, RespWriter reply) {
        long began = burst.lastNanos;
        int mark = reply.length();
        burst.lastNanos = clock.nanos();
        call(client, command, command.spec(), request, reply, scripted);
        long ended = burst.lastNanos;
        burst.lastNanos = began;
        if (reply.length() == mark) {
            reply.nil();
        }
        return ended;
    }

    private void call(
            Client client, Command command, CommandSpec spec, Request request, RespWriter reply, Invocation in) {
        // Record whether the command accesses keys. This covers transactions too, because EXEC calls this method for
        // each queued command.
        burst.touchedData |= revealsData(spec);
        CommandHandler handler = command.handler();
        if (handler == null) {
            throw ErrorReply.wrongArity(spec.name());
        }
        in.begin(client, spec, request, reply, burst.nowMillis, burst.lastNanos);
        if (!in.equals(burst.invocation)) {
            in.inTransaction();
        }
        if (spec.has(CommandFlag.RUNS_SCRIPT)) {
            // MONITOR shows a script before the commands that it calls.
            monitors.show(in, request);
        }
        if (!client.isRetrying()) {
            node.stats().commandsProcessed++;
        }
        int replyMark = reply.length();

        try {
            requestMemory.reserve(spec, client, request);
            if (in.isInTransaction()) {
                requestMemory.requireMayContinue(spec, in.isFromScript());
            }
            if (in.equals(burst.nested) && spec.has(CommandFlag.READONLY)) {
                timeLimit.beforeQueuedRead(burst.invocation, in);
            }
            run(handler, in, reply);
        } catch (ErrorReply failed) {
            // Side effects from before the failure, such as deleting an expired key, remain.
            fail(in, replyMark, failed);
        } catch (MemoryRefusedException refused) {
            fail(in, replyMark, ErrorReply.memoryRefused());
        } catch (RespOverflowException tooLarge) {
            failures.failOverflow(in, replyMark, mayAbortReply(in) && tooLarge.wantedBytes() > maxOutputBytes);
        }
        if (attempt.isPostponed()) {
            node.keyspace().endCommand();
        } else {
            finish(client, spec, request, in, reply.length() - replyMark);
        }
    }

    private void fail(Invocation in, int replyMark, ErrorReply failure) {
        if (failure.lacksMemory() && !attempt.isPostponed() && !scriptYield.isActive() && !hasChanged(in)) {
            attempt.tryPostpone(in.database(), in.spec(), in.request());
        }
        if (!attempt.isPostponed()) {
            failures.fail(in, replyMark, failure);
        }
    }

    private static boolean hasChanged(Invocation in) {
        return in.dirty() > 0 || in.changes().areAny();
    }

    /// Runs the command's handler. A read is aborted once its reply exceeds the hard output buffer limit, since its
    /// client will be disconnected anyway. A write is never aborted. The size check ends with the command, so it
    /// does not affect later Pub/Sub messages.
    private void run(CommandHandler handler, Invocation in, RespWriter reply) {
        reply.begin(mayAbortReply(in) ? maxOutputBytes : Integer.MAX_VALUE);
        work.reading(in.spec().has(CommandFlag.READONLY));
        try {
            handler.run(in);
        } finally {
            work.reading(false);
            reply.begin(Integer.MAX_VALUE);
        }
    }

    private boolean mayAbortReply(Invocation in) {
        return in.spec().has(CommandFlag.READONLY) && !in.equals(scripted) && !burst.muted.isDiscarded(in.reply());
    }

    private void finish(Client client, CommandSpec spec, Request request, Invocation in, long replyBytes) {
        node.keyspace().endCommand();
        if (in.changes().areAny()) {
            node.watches().afterWrite(spec, request, in.database());
        }
        if (spec.has(CommandFlag.READONLY) && !spec.has(CommandFlag.RUNS_SCRIPT)) {
            node.invalidations().recordRead(client, spec, request);
        }
        node.stats().dirty += in.dirty();
        if (!client.isRetrying() && !spec.has(CommandFlag.SKIP_MONITOR)) {
            monitors.show(in, request);
        }
        if (in.isInTransaction() && in.dirty() > 0 && spec.has(CommandFlag.WRITE) && !client.isUpstream()) {
            work.wrote(node.keyspace().memory().compactedBytes());
        }
        // A command that neither reads nor writes keys may have another effect, as PUBLISH and SELECT have.
        if (in.isInTransaction()
                && (hasChanged(in)
                        || work.hasLackedMemory()
                        || !(spec.has(CommandFlag.READONLY) || spec.has(CommandFlag.WRITE)))) {
            attempt.hadEffect();
        }
        propagation.gather(in);
        if (!client.isUpstream()) {
            if (!scriptYield.isActive() && (in.dirty() > 0 || propagation.hasGathered())) {
                progress.changed();
            }
            // A writable replica must itself expire the keys that its own clients write, because the master does not
            // know them. PFCOUNT does not count as a write here: it only updates a cached count.
            if (in.dirty() > 0
                    && spec.has(CommandFlag.WRITE)
                    && node.replication().isReplica()) {
                expiry.markLocallyWritten(in);
            }
        }
        long now = clock.nanos();
        long took = now - burst.lastNanos;
        burst.lastNanos = now;
        node.stats().eventLoop().commandNanos += in.equals(scripted) ? 0 : took;
        // Record each command once: a blocking command when it is answered, and MIGRATE in the first of its two runs.
        if ((client.isBlocked() && spec.has(CommandFlag.BLOCKING)) || client.transferred() != null) {
            return;
        }
        spec.stats().called(took, tracksLatencies);
        node.latency().commandTook(spec, took, burst.nowMillis);
        node.commandLogs().offer(in, burst.invocation.client(), took, replyBytes);
        // A script's commands count as part of the script, towards the keys that it declares.
        if (traffic.isOn() && !in.equals(scripted)) {
            burst.lastNanos = trafficRecorder.record(spec, request, took, replyBytes, now);
        }
    }

    /// EXEC: runs the queued commands, with one reply each. A transaction with writes stops at a command that lacks
    /// memory, because its later commands may rely on that one.
    ///
    /// @return false if it is postponed, and still has all its commands
    public boolean runTransaction(Invocation exec, Transaction transaction) {
        boolean writes = transaction.has(CommandFlag.WRITE) || transaction.has(CommandFlag.RUNS_SCRIPT);
        boolean[] hasEffects = {false};
        // Do not replicate EXEC itself: each queued write is buffered for replication.
        exec.propagateNothing();
        BooleanSupplier mayRunAgain = () -> attempt.isPostponed() || attempt.isRepeatable();
        transaction.drain(mayRunAgain, (spec, request) -> {
            if (attempt.isPostponed()) {
                return;
            }
            if (writes && work.hasLackedMemory()) {
                exec.reply().replaceWithError(exec.reply().length(), "OOM not run");
                return;
            }
            runQueued(exec, spec, request);
            hasEffects[0] |= !work.hasLackedMemory() && !spec.has(CommandFlag.READONLY);
        });
        if (attempt.isPostponed()) {
            return false;
        }
        if (writes && work.hasLackedMemory() && !work.hasWritten()) {
            if (hasEffects[0]) {
                failures.endedInPart(exec.client());
                return true;
            }
            throw new ErrorReply(CommandFailures.EXEC_ABORT
                    + ErrorReply.noMemory("one of its commands").text());
        }
        return true;
    }

    private void runQueued(Invocation exec, CommandSpec spec, Request request) {
        Client client = exec.client();
        scriptYield.requireMayChange();
        if (spec.has(CommandFlag.CHANGES_ROLE)) {
            // This command may change the node's role, so first replicate the transaction's earlier writes.
            propagation.commit(false);
        }
        int mark = exec.reply().length();
        ErrorReply denied = node.access().denialOfQueued(client, spec, request);
        if (denied != null) {
            failures.recordError(client, spec, request, denied.text());
            exec.reply().replaceWithError(mark, denied.text());
            return;
        }
        call(client, lookup.find(client, request), spec, request, exec.reply(), burst.nested);
        if (exec.reply().length() == mark && !burst.muted.isDiscarded(exec.reply())) {
            // CLIENT REPLY and REPLCONF may send no reply, which would misalign the EXEC array.
            exec.reply().nil();
        }
        if (client.isUpstream()) {
            // Replies to the upstream are discarded; accumulating them could exceed the reply limit.
            exec.reply().truncate(mark);
        }
        exec.changed(burst.nested.dirty());
        node.stats().dirty -= burst.nested.dirty();
    }
}
