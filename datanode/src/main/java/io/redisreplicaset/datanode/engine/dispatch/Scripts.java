package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ScriptControl;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.info.MemoryInfoSection;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.script.LibraryFunction;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptCache;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.script.ScriptFailure;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.script.lua.Meter;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/// Executes Lua scripts and functions. [ScriptWatch] supervises long-running ones.
public final class Scripts implements ScriptControl, InfoSource {
    /// The evictable part of the script cache may use 1/16 of the heap.
    private static final int CACHE_HEAP_DIVISOR = 16;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Environment env;
    private final Diagnostics diagnostics;
    private final Functions functions;
    private final Propagation propagation;
    private final MemoryLimits memoryLimits;
    private final ClientState clientState;
    private final Admission admission;
    private final Dispatcher dispatcher;
    private final ScriptWatch watch;
    private final ScriptQuarantine quarantine = new ScriptQuarantine();
    private final ProcessControl process;
    private final ScriptCache cache;
    private final DoubleSupplier uptimeSeconds;
    private @Nullable ScriptEngine engine;
    private @Nullable ScriptRun running;
    private boolean mayDebug;

    public Scripts(
            Environment env,
            Diagnostics diagnostics,
            Functions functions,
            Propagation propagation,
            MemoryLimits memoryLimits,
            ClientState clientState,
            Admission admission,
            Dispatcher dispatcher,
            ProcessControl process,
            ScriptWatch watch) {
        this.env = env;
        this.diagnostics = diagnostics;
        this.functions = functions;
        this.propagation = propagation;
        this.memoryLimits = memoryLimits;
        this.clientState = clientState;
        this.admission = admission;
        this.dispatcher = dispatcher;
        this.process = process;
        this.watch = watch;
        this.cache = new ScriptCache(
                HeapSize.NOMINAL_BYTES / CACHE_HEAP_DIVISOR, () -> diagnostics.stats().evictedScripts++);
        long startNanos = env.clock().nanos();
        this.uptimeSeconds = () -> (env.clock().nanos() - startNanos) / 1e9;
        functions.whileRunning(this::working);
    }

    /// The Lua engine for EVAL. Created lazily, because a Sentinel needs none.
    private ScriptEngine engine() {
        ScriptEngine present = engine;
        if (present == null) {

            present = new ScriptEngine(new Watch(), env.log()::ofScript, memoryLimits.newReplies(1024));
            engine = present;
        }
        return present;
    }

    /// Creates the Lua engine ahead of the first script, so that INFO reports its memory from the start.
    public void start() {
        ScriptEngine _ = engine();
        memoryLimits.reservations().scriptIsOver();
    }

    @Override
    public ScriptCache cache() {
        return cache;
    }

    @Override
    public Script read(byte[] source) {
        try {
            return engine().read(source);
        } catch (ScriptFailure refused) {
            throw errorOf(refused);
        }
    }

    @Override
    public ErrorReply errorOf(ScriptFailure refused) {
        return memoryLimits.reservations().work().hasLackedMemory()
                ? ErrorReply.ofMemoryLimit(refused.text())
                : new ErrorReply(refused.text());
    }

    @Override
    public void run(Invocation in, ScriptCode code, List<byte[]> keys, List<byte[]> arguments) {
        boolean isReader = in.spec().has(CommandFlag.READONLY);
        requireAllowed(code, isReader);
        long nowNanos = env.clock().nanos();
        quarantine.requireAllowed(code, keys, arguments, nowNanos);
        boolean changesNothing = isReader || code.has(ScriptFlag.NO_WRITES);
        ScriptRun run = new ScriptRun(
                diagnostics,
                propagation,
                memoryLimits.reservations(),
                clientState,
                admission,
                dispatcher,
                watch,
                uptimeSeconds,
                in,
                code,
                changesNothing);
        if (mayDebug) {
            run.allowDebug();
        }
        running = run;
        watch.begin(nowNanos);
        try {
            // Not a type switch: the JVM takes a millisecond to link one, which the first script would wait for.
            if (code instanceof LibraryFunction function) {
                // A function can change the variables of its library, so it must not run twice.
                memoryLimits.reservations().attempt().hadEffect();
                functions.engine().call(function, keys, arguments, run, in.reply());
            } else {
                engine().run((Script) code, keys, arguments, run, in.reply());
            }
            failIfBroken();
        } catch (ScriptFailure failure) {
            failIfBroken();
            if (!failure.isCounted() && memoryLimits.reservations().work().hasLackedMemory()) {
                String error = failure.text() + " Do less at once, or raise " + ErrorReply.MEMORY_LIMIT;
                memoryLimits.report().refused(in.client(), error);
                throw new ErrorReply(error);
            }
            if (!failure.isCounted()) {
                throw new ErrorReply(failure.text());
            }
            in.spec().stats().failed();
            in.reply().error(failure.text());
        } finally {
            running = null;
            memoryLimits.reservations().scriptIsOver();
            long excessiveNanos = watch.end(run);
            long requestNanos = watch.excessiveRequestNanos();
            if (excessiveNanos == 0 && requestNanos > 0 && quarantine.isRepeatedSuspect(code, requestNanos, nowNanos)) {
                excessiveNanos = requestNanos;
            }
            if (excessiveNanos > 0) {
                quarantine.add(
                        code, keys, arguments, watch.causedFailover(), excessiveNanos, nowNanos + excessiveNanos);
            }
            propagation.suppress(false, false);
            // Do not replicate the script call itself: each of its writes has already been buffered for replication.
            in.propagateNothing();
        }
    }

    @Override
    public void allowDebug(boolean wanted) {
        mayDebug = wanted;
    }

    private void failIfBroken() {
        if (memoryLimits.reservations().work().isBroken()) {
            throw new ErrorReply(CommandFailures.PARTIAL);
        }
    }

    /// Checks that the script's shebang flags, such as `allow-oom`, let it run now. This repeats the dispatcher's
    /// check, because a function may have been replaced since then. A script without flags is checked at each
    /// command instead.
    private void requireAllowed(ScriptCode code, boolean isReader) {
        boolean mayWrite = code.isDeclared() && !code.has(ScriptFlag.NO_WRITES);
        if (mayWrite && !code.has(ScriptFlag.ALLOW_OOM) && !admission.hadMemory()) {
            throw ErrorReply.outOfMemory();
        }
        if (mayWrite) {
            admission.requireWritable();
        }
        if (!code.has(ScriptFlag.ALLOW_STALE)) {
            admission.requireFreshData();
        }
        if (mayWrite && isReader) {
            throw new ErrorReply("ERR Can not execute a script with write flag using *_ro command.");
        }
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (!section.equals("memory")) {
            return;
        }
        FunctionLibraries libraries = functions.libraries();
        ScriptEngine present = engine;
        long ownBytes = present == null ? 0 : present.ownBytes();
        long ownBytesOfFunctions = functions.engineBytes();
        long scriptBytes = cache.bytes() + libraries.heapBytes();
        lines.add("used_memory_lua", ownBytes)
                .add("used_memory_vm_eval", ownBytes)
                .add("used_memory_lua_human", MemoryInfoSection.human(ownBytes))
                .add("used_memory_scripts_eval", cache.bytes())
                .add("number_of_cached_scripts", cache.size())
                .add("number_of_functions", libraries.functionCount())
                .add("number_of_libraries", libraries.all().size())
                .add("used_memory_vm_functions", ownBytesOfFunctions)
                .add("used_memory_vm_total", ownBytes + ownBytesOfFunctions)
                .add("used_memory_vm_total_human", MemoryInfoSection.human(ownBytes + ownBytesOfFunctions))
                .add("used_memory_functions", libraries.heapBytes())
                .add("used_memory_scripts", scriptBytes)
                .add("used_memory_scripts_human", MemoryInfoSection.human(scriptBytes));
    }

    // ---- Handling long scripts: -BUSY errors, killing and shutdown

    @Override
    public @Nullable Running running() {
        ScriptRun present = running;
        long millis = (env.clock().nanos() - watch.beganNanos()) / NANOS_PER_MILLI;
        return present == null ? null : new Running(present.code(), present.request(), millis);
    }

    @Override
    public boolean isBusy() {
        return watch.phase() != ScriptWatch.Phase.UNDISTURBED;
    }

    /// Whether the running script has exceeded `busy-reply-threshold`, so that other clients get `-BUSY` instead of
    /// waiting.
    public boolean refusesClients() {
        return watch.phase() == ScriptWatch.Phase.REFUSES_CLIENTS;
    }

    @Override
    public boolean isBusyChanging() {
        ScriptRun present = running;
        return isBusy()
                && ((present != null && present.hasWritten())
                        || dispatcher.scriptYield().progress().hasChanged());
    }

    @Override
    public ErrorReply busy() {
        ScriptRun present = running;
        return new ErrorReply("BUSY Redis is busy running a script. You can only call "
                + (present == null ? "SCRIPT KILL" : present.killCommand()) + " or SHUTDOWN NOSAVE.");
    }

    @Override
    public void kill(boolean isFunction) {
        ScriptRun present = running;
        if (present == null) {
            throw new ErrorReply("NOTBUSY No scripts in execution right now.");
        }
        if (present.caller().isUpstream()) {
            throw new ErrorReply(
                    "UNKILLABLE The busy script was sent by a master instance in the context of replication"
                            + " and cannot be killed.");
        }
        if (present.hasWritten()) {
            throw new ErrorReply("UNKILLABLE Sorry the script already executed write commands against the dataset. You"
                    + " can either wait the script termination or kill the server in a hard way using the SHUTDOWN"
                    + " NOSAVE command.");
        }
        if (isFunction != present.isFunction()) {
            throw busy();
        }
        watch.killByUser();
    }

    @Override
    public boolean abortThenShutDown() {
        ScriptRun present = running;
        if (present != null && present.caller().isUpstream()) {
            return false;
        }
        process.shutdownAfterScript();
        return true;
    }

    @Override
    public void endForShutdown() {
        ScriptRun present = running;
        if (present != null && present.hasWritten()) {
            process.abandon();
        }
        watch.killByUser();
    }

    private final class Watch implements Meter.Watch {
        @Override
        public long allowance(long wanted) {
            return memoryLimits.reservations().grantToScript(wanted);
        }

        @Override
        public void working() {
            Scripts.this.working();
        }
    }

    private void working() {
        ScriptRun present = running;
        if (present != null) {
            watch.check(present, env.clock().nanos());
            present.requireUnbroken();
        }
    }
}
