package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.LibraryFunction;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptFailure;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.script.ScriptHost;
import io.redisreplicaset.datanode.script.ScriptKilledException;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.nio.charset.StandardCharsets;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/// One execution of a script, including the commands that it calls.
///
/// The commands run as a separate pseudo-client, so a SELECT in the script does not affect the caller.
final class ScriptRun implements ScriptHost {
    private final Diagnostics diagnostics;
    private final Propagation propagation;
    private final Reservations reservations;
    private final ClientState clientState;
    private final Admission admission;
    private final Dispatcher dispatcher;
    private final ScriptWatch watch;
    private final DoubleSupplier uptimeSeconds;
    private final Invocation in;
    private final ScriptCode code;
    private final Client caller;
    private final Client client;
    private final boolean changesNothing;
    private final boolean takesMemory;
    private final boolean beganWithMemory;
    private final CommandSpec callersCommand;
    private final @Nullable ScriptSlots slots;
    private boolean hasWritten;
    private long lastCommandEndNanos;
    private boolean hasFailed;
    private boolean mayDebug;

    ScriptRun(
            Diagnostics diagnostics,
            Propagation propagation,
            Reservations reservations,
            ClientState clientState,
            Admission admission,
            Dispatcher dispatcher,
            ScriptWatch watch,
            DoubleSupplier uptimeSeconds,
            Invocation in,
            ScriptCode code,
            boolean changesNothing) {
        this.diagnostics = diagnostics;
        this.propagation = propagation;
        this.reservations = reservations;
        this.clientState = clientState;
        this.admission = admission;
        this.dispatcher = dispatcher;
        this.watch = watch;
        this.uptimeSeconds = uptimeSeconds;
        this.in = in;
        this.lastCommandEndNanos = dispatcher.burstNanos();
        this.code = code;
        this.slots = admission.beginScript(in, code);
        this.caller = in.client();
        this.callersCommand = in.spec();
        this.changesNothing = changesNothing;
        this.takesMemory = code.has(ScriptFlag.ALLOW_OOM) || caller.isUpstream();
        this.beganWithMemory = this.takesMemory || admission.hadMemory();
        this.client = new Client(0, new NullConnection("lua"), in.nowMillis());
        client.external(in.client().isExternal());
        client.kind(caller.kind());
        client.loggedIn(caller.user());
        client.database(in.database().index());
        client.noTouch(caller.isNoTouch());
        client.importSource(caller.isImportSource());
        client.lastWriteOffset(caller.lastWriteOffset());
    }

    ScriptCode code() {
        return code;
    }

    boolean isFunction() {
        return code instanceof LibraryFunction;
    }

    String killCommand() {
        return isFunction() ? "FUNCTION KILL" : "SCRIPT KILL";
    }

    /// The request that invoked the script.
    Request request() {
        return in.request();
    }

    Client caller() {
        return caller;
    }

    /// Allows this script to call DEBUG, which is normally forbidden in scripts.
    void allowDebug() {
        mayDebug = true;
    }

    /// Whether the script has called a write command.
    boolean hasWritten() {
        return hasWritten;
    }

    // ---- Checking and running the commands that the script calls

    @Override
    public void call(Request request, RespWriter reply) {
        // Check the time limits on each call: a loop over slow commands runs too few Lua instructions to trigger the
        // periodic check.
        watch.check(this, lastCommandEndNanos);
        requireUnbroken();
        Command command = dispatcher.lookup().known(request);
        if (command == null) {
            throw refused(("ERR Unknown Redis command called from script "
                            + AbsentFeature.hintForCommand(CommandLookup.nameIn(request)))
                    .strip());
        }
        CommandSpec spec = command.spec();
        try {
            requireAllowed(spec, request);
        } catch (ErrorReply refused) {
            spec.stats().rejected();
            // A name that is too long stays an ordinary script error: bad input must not cause a failover.
            dispatcher.failures().reportIfLacksMemory(caller, refused);
            throw refused(refused.text());
        }
        if (!hasWritten && spec.has(CommandFlag.WRITE)) {
            hasWritten = true;
            diagnostics.busy().work(BusyClock.Work.WRITING_SCRIPT);
        }
        client.protocol(reply.protocol());
        lastCommandEndNanos = dispatcher.runForScript(client, command, request, reply);
        if (reservations.attempt().isPostponed()) {
            throw new ScriptKilledException("OOM the script waits for memory, and will run again");
        }
        if (spec.has(CommandFlag.READONLY)) {
            clientState.invalidations().recordRead(caller, spec, request);
        }
    }

    private ScriptFailure refused(String error) {
        diagnostics.stats().failedWith(error);
        return ScriptFailure.ofCountedRefusal(error);
    }

    /// Ends a script that has run out of memory after writing, even if `pcall` has caught that error.
    void requireUnbroken() {
        if (reservations.work().isBroken()) {
            throw new ScriptKilledException(CommandFailures.PARTIAL);
        }
    }

    private void requireAllowed(CommandSpec spec, Request request) {
        if (!spec.acceptsArity(request.count())) {
            throw new ErrorReply("ERR Wrong number of args calling Redis command from script");
        }
        if (spec.has(CommandFlag.NOSCRIPT) && !(mayDebug && spec.has(CommandFlag.FOR_TEST_SCRIPTS))) {
            throw new ErrorReply("ERR This Redis command is not allowed from script");
        }
        clientState.access().requireInScript(caller, spec, request);
        boolean writes = spec.has(CommandFlag.WRITE);
        if (changesNothing && (writes || spec.has(CommandFlag.MAY_REPLICATE))) {
            throw new ErrorReply("ERR Write commands are not allowed from read-only scripts.");
        }
        if (slots != null) {
            slots.require(spec, request);
        }
        if (!spec.has(CommandFlag.STALE) && admission.hidesStaleData()) {
            throw new ErrorReply("ERR Can not execute the command on a stale replica");
        }
        if (writes || spec.has(CommandFlag.MAY_REPLICATE)) {
            dispatcher.scriptYield().requireMayChange();
        }
        if (writes && !caller.isUpstream()) {
            admission.requireKeysWithinLimit(spec, request);
        }
        admission.types().require(caller, spec, request);
        // Once a script has written, later changes in the node's state must not stop it halfway.
        if (hasWritten || caller.isUpstream()) {
            return;
        }
        if (writes) {
            long nowNanos = watch.awaitLease(this);
            admission.requireWritable();
            admission.requireOpenSet(nowNanos);
        }
        if (!beganWithMemory && spec.has(CommandFlag.DENYOOM)) {
            throw ErrorReply.outOfMemory();
        }
    }

    @Override
    public void answersError(String text, boolean isCounted) {
        if (!isCounted) {
            diagnostics.stats().failedWith(LosslessUtf8.decode(text.getBytes(StandardCharsets.ISO_8859_1)));
        }
        // Count one failed call, however many errors the reply contains.
        if (!hasFailed) {
            hasFailed = true;
            callersCommand.stats().failed();
        }
    }

    @Override
    public boolean mayRun(Request request) {
        Command command = dispatcher.lookup().known(request);
        if (command == null) {
            throw new ScriptFailure("ERR Invalid command passed to redis.acl_check_cmd()");
        }
        return clientState.access().denial(caller.user(), command.spec(), request) == null;
    }

    @Override
    public void replicates(boolean toReplicas, boolean toFile) {
        if (in.node().membership().isMember()) {
            // Ignore redis.set_repl in a replica set: an unreplicated write would be acknowledged, then lost in a
            // failover.
            return;
        }
        // A write that goes to the replicas always goes to the AOF too. Otherwise the replicas would need a full sync
        // after this node restarts from its AOF.
        boolean isInFile = toFile || toReplicas;
        propagation.suppress(!toReplicas, !isInFile);
    }

    @Override
    public double clockSeconds() {
        return uptimeSeconds.getAsDouble();
    }
}
