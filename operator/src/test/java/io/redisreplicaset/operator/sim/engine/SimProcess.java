package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MICROSECOND;

import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.server.NodeWiring;
import io.redisreplicaset.datanode.server.files.PasswordFile;
import io.redisreplicaset.datanode.server.member.ProfileFiles;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// One run of a data node: the production [NodeWiring] on a simulated clock, network and disk.
final class SimProcess implements ProcessExit {
    /// The event of a member that begins to load a full sync.
    static final String FULL_SYNC_LOAD = "full sync load";

    /// The beginning of the log lines that start and finish the load of a full sync.
    private static final String SYNC_LOG_PREFIX = "MASTER <-> REPLICA sync: ";

    private static final String LOAD_LOG_PREFIX = SYNC_LOG_PREFIX + "Loading DB in memory";

    /// A replicated command has failed, as a JSON edit does on other data. The full sync that follows would hide that
    /// divergence from the digests.
    private static final String DIVERGENCE_LOG_PREFIX = "== CRITICAL ==";

    /// The virtual time that an event-loop iteration takes.
    private static final long ITERATION_NANOS = 20 * MICROSECOND;

    private static final long ADDRESS_SPACE_BYTES = 256L << 20;

    /// The JVM's process id in a log line or a file name, which would make the trace differ between two runs.
    private static final Pattern PID = Pattern.compile("(?<=pid |temp-|backlog-|spill-)\\d+");

    /// The beginnings of the log lines that are counted as events.
    private static final Map<String, String> LOGGED_EVENTS = Map.ofEntries(
            Map.entry(LOAD_LOG_PREFIX, FULL_SYNC_LOAD),
            Map.entry("No memory or disk space for a second copy", "old data dropped before a full sync"),
            Map.entry("Not enough memory for both the old and the new data", "full sync stored on disk first"),
            Map.entry("Writes are slowed for replica", "throttled writes"));

    private final Timeline time;
    private final Trace trace;
    private final Pod pod;
    private final SimTransport transport;
    private final MainEventLoop loop;
    private final EngineCore core;
    private final SimMemory memory;
    private final NodeWiring wiring;
    private final List<Runnable> whileFrozen = new ArrayList<>();
    private OptionalInt exitCode = OptionalInt.empty();
    private long nextIterationAt = Long.MAX_VALUE;
    private boolean isFrozen;
    private boolean hasEnded;
    private boolean isLoadingFullSync;

    /// Whether a replica has depended on a part of the stream that was only on disk.
    private boolean hasUsedDiskBacklog;

    SimProcess(World world, Pod pod, Settings settings) throws IOException, ConfigException {
        this.time = world.time();
        this.trace = world.trace();
        this.pod = pod;
        Clock clock = new ProcessClock(time, pod.clock(), time.now());
        NodeLog log = this::log;
        transport = new SimTransport(time, world.network(), pod.host(), () -> iterateIn(0));
        loop = new MainEventLoop(transport, clock, new TlsPolicy(settings, log));
        core = new EngineCore(
                settings,
                clock,
                log,
                time.random().split(),
                Optional.of(PasswordFile.internalPassword(settings).hashSeed(pod.setId())),
                Memory.reserve(ADDRESS_SPACE_BYTES),
                SimTransport.ALLOCATOR);
        memory = SimMemory.install(world, core);
        ConfigChanges config = new ConfigChanges(core, Optional.empty());
        wiring = new NodeWiring(core, config, loop, new SimDisks(this, pod), this, TerminationGrace.UNKNOWN);
        wiring.connect(AllCommands.table(), new ProfileFiles(settings), NodeWiring.ProcessParts.NONE)
                .open(settings);
        wiring.load(() -> {});
        iterateIn(0);
    }

    private record ProcessClock(Timeline time, WallClock wall, long startNanos) implements Clock {
        @Override
        public long unixMillis() {
            return wall.millis();
        }

        @Override
        public long nanos() {
            return time.now() - startNanos;
        }
    }

    private void log(NodeLog.Level level, String line) {
        if (!hasEnded && level.compareTo(NodeLog.Level.NOTICE) >= 0) {
            String portable = line.replace(pod.volume().root().toString(), "/data");
            trace.add(pod.name(), "log", PID.matcher(portable).replaceAll("PID"));
            LOGGED_EVENTS.forEach((start, event) -> trace.count(event, line.startsWith(start) ? 1 : 0));
            if (line.startsWith(DIVERGENCE_LOG_PREFIX) && !line.contains("'OOM ")) {
                time.after(0, () -> {
                    throw new AssertionError(pod.name() + " has diverged: " + line);
                });
            }
            if (line.startsWith(SYNC_LOG_PREFIX)) {
                isLoadingFullSync = line.startsWith(LOAD_LOG_PREFIX);
            }
        }
    }

    /// Runs a task of another thread, and then the event loop, to which the task may have sent a result.
    void inBackground(long delayNanos, Runnable task) {
        schedule(delayNanos, () -> {
            task.run();
            iterateIn(0);
        });
    }

    private void schedule(long delayNanos, Runnable task) {
        time.after(delayNanos, () -> {
            if (isFrozen) {
                whileFrozen.add(task);
            } else if (!hasEnded) {
                task.run();
            }
        });
    }

    private void iterateIn(long nanos) {
        long delay = Math.max(nanos, ITERATION_NANOS);
        long at = time.now() + delay;
        if (at < nextIterationAt) {
            nextIterationAt = at;
            schedule(delay, () -> {
                if (nextIterationAt == at) {
                    iterate();
                }
            });
        }
    }

    private void iterate() {
        nextIterationAt = Long.MAX_VALUE;
        long sleepNanos = loop.runOnce(wiring.engine().scheduler());
        if (hasEnded) {
            return;
        }
        if (exitCode.isPresent()) {
            pod.exited(exitCode.getAsInt(), core.dataset().state().hasUnloadedFiles());
            return;
        }
        if (wiring.replication().maxLagBytes() > core.writePath().stream().allocatedBytes()) {
            hasUsedDiskBacklog |= wiring.replication().backlogReport().diskBytes() > 0;
        }
        // Tasks that the iteration has queued would end a real sleep at once.
        boolean hadWork = loop.eventLoop().runNow() > 0;
        iterateIn(hadWork ? 0 : Math.min(sleepNanos, transport.nanosUntilNextTimer()));
    }

    @Override
    public void exit(int code) {
        exitCode = OptionalInt.of(code);
        iterateIn(0);
    }

    @Override
    public void halt(int code) {
        if (!hasEnded) {
            throw new AssertionError(pod.name() + " halted with exit code " + code);
        }
    }

    boolean isReady() {
        return !isFrozen && wiring.admin().notReadyReason().isEmpty();
    }

    boolean isLoadingFullSync() {
        return isLoadingFullSync;
    }

    SimMemory memory() {
        return memory;
    }

    void sigterm() {
        inBackground(0, () -> wiring.shutdown().signalled("SIGTERM"));
    }

    void freeze() {
        isFrozen = true;
    }

    void thaw() {
        isFrozen = false;
        whileFrozen.forEach(task -> schedule(0, task));
        whileFrozen.clear();
    }

    /// Ends the process, which may be in the middle of a disk call. What it does afterwards has no effect.
    void end(boolean isPowerCut) {
        hasEnded = true;
        transport.abort(isPowerCut);
    }

    /// Counts what a process that has ended did, and frees its memory. None of its code may be running.
    void free() {
        trace.count("full sync", core.diagnostics().stats().fullSyncs);
        trace.count("partial sync", core.diagnostics().stats().partialSyncs);
        trace.count("evicted key", core.diagnostics().stats().evictedKeys);
        trace.count("replica behind on the disk backlog", hasUsedDiskBacklog ? 1 : 0);
        loop.close();
        core.dataset().keyspace().memory().close();
    }
}
