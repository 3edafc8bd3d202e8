package io.redisreplicaset.datanode.warmup;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.state.CpuState;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Decides when the JIT warm-up runs, according to `jit-warm-up`.
///
/// A replica runs no scripts and serves no writes. Without a warm-up, the JVM would compile that code right after a
/// promotion, while all clients reconnect. A busy master needs none, because its clients' requests do the same.
///
/// ```
///   pending <--> running --> done, failed
/// ```
public final class WarmUpScheduler implements EventLoopTask, InfoSource {
    /// With `auto`, a standalone data node must have been a replica for this long, so that short-lived processes never
    /// pay for a warm-up.
    static final long STANDALONE_DELAY_NANOS = TimeUnit.MINUTES.toNanos(5);

    /// A member starts, and any data node first resumes, once nothing has been in the way for this long. A new member
    /// has usually begun its full sync by then, which comes first.
    static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The delay doubles with each interruption up to this, because each start builds a new scratch master.
    static final long MAX_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// A warm-up starts only with this much of the memory budget free, and is interrupted below half of it.
    static final long MIN_FREE_BYTES = 48L << 20;

    /// A master is busy from this many commands within a second. Its own set sends far fewer.
    static final long BUSY_COMMANDS = 200;

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double AUTO_CORES = 0.5;
    private static final double FORCED_CORES = 1;

    private enum State {
        PENDING,
        RUNNING,
        DONE,
        FAILED
    }

    /// @param commands the number of commands processed so far
    /// @param freeBytes the unused part of the memory budget
    /// @param suitsJvm see [#suitsThisJvm]; asked at most once
    public record Ports(
            BooleanSupplier isMaster,
            BooleanSupplier isSyncing,
            LongSupplier commands,
            LongSupplier freeBytes,
            BooleanSupplier suitsJvm,
            WarmUp work) {}

    private final Settings settings;
    private final NodeLog log;
    private final CpuState report;
    private final Ports ports;
    private final boolean isMember;
    private State state = State.PENDING;
    private @Nullable Future<?> run;
    private @Nullable Boolean suitsJvm;
    private boolean hasStarted;
    private long resumeDelayNanos;
    private long waitingSinceNanos;
    private long secondBeganNanos;
    private long commandsBeforeSecond;
    private boolean wasBusy;

    public WarmUpScheduler(Settings settings, NodeLog log, CpuState report, Ports ports, long nowNanos) {
        this.settings = settings;
        this.log = log;
        this.report = report;
        this.ports = ports;
        this.isMember = !settings.get(Directives.REPLICASET_ID).isEmpty();
        this.waitingSinceNanos = nowNanos;
        this.secondBeganNanos = nowNanos;
    }

    /// Whether the JVM has the optimizing compiler.
    public static boolean suitsThisJvm() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("TieredStopAtLevel")
                .getValue()
                .equals("4");
    }

    @Override
    public void tick(long nowNanos) {
        if (state == State.DONE || state == State.FAILED) {
            return;
        }
        measureLoad(nowNanos);
        boolean mayRun = isExpected() && !ports.isSyncing().getAsBoolean();
        if (run != null) {
            waitingSinceNanos = nowNanos;
            supervise(run, mayRun);
        } else if (!mayRun) {
            waitingSinceNanos = nowNanos;
        } else if (nowNanos - waitingSinceNanos >= delayNanos()) {
            start();
        }
        report.warmUp(stage());
    }

    private void measureLoad(long nowNanos) {
        long commands = ports.commands().getAsLong();
        boolean isBusy = commands - commandsBeforeSecond >= BUSY_COMMANDS;
        wasBusy |= isBusy;
        if (nowNanos - secondBeganNanos >= SECOND_NANOS) {
            wasBusy = isBusy;
            secondBeganNanos = nowNanos;
            commandsBeforeSecond = commands;
        }
    }

    private CpuState.WarmUp stage() {
        if (state == State.DONE || state == State.FAILED || !isExpected()) {
            return CpuState.WarmUp.NONE;
        }
        return ports.work().isPrimed() ? CpuState.WarmUp.OPTIMIZING : CpuState.WarmUp.PRIMING;
    }

    /// Whether the warm-up runs now, or will after a delay and a sync.
    private boolean isExpected() {
        return isWanted() && ports.freeBytes().getAsLong() >= (run == null ? MIN_FREE_BYTES : MIN_FREE_BYTES / 2);
    }

    private boolean isWanted() {
        if (!hasMode("auto")) {
            return hasMode("yes");
        }
        if (ports.isMaster().getAsBoolean() && (!isMember || wasBusy)) {
            return false;
        }
        if (suitsJvm == null) {
            suitsJvm = ports.suitsJvm().getAsBoolean();
        }
        return suitsJvm;
    }

    private boolean hasMode(String mode) {
        return settings.get(Directives.JIT_WARM_UP).equals(mode);
    }

    private long delayNanos() {
        if (hasStarted) {
            return resumeDelayNanos;
        }
        return hasMode("yes") ? 0 : isMember ? DELAY_NANOS : STANDALONE_DELAY_NANOS;
    }

    private void start() {
        if (!hasStarted) {
            log.notice("JIT warm-up started on scratch data");
        }
        hasStarted = true;
        resumeDelayNanos = Math.clamp(2 * resumeDelayNanos, DELAY_NANOS, MAX_DELAY_NANOS);
        state = State.RUNNING;
        run = ports.work().start(hasMode("yes") ? FORCED_CORES : AUTO_CORES);
    }

    private void supervise(Future<?> running, boolean mayRun) {
        if (!mayRun) {
            running.cancel(false);
        }
        switch (running.state()) {
            case RUNNING -> {}
            case SUCCESS -> end(State.DONE, NodeLog.Level.NOTICE, "finished");
            case FAILED ->
                end(
                        State.FAILED,
                        NodeLog.Level.NOTICE,
                        "failed, which does not affect the data: " + running.exceptionNow());
            case CANCELLED -> end(State.PENDING, NodeLog.Level.VERBOSE, "interrupted: " + obstacle());
        }
    }

    private String obstacle() {
        if (!isWanted()) {
            return hasMode("no") ? "jit-warm-up is no" : "this data node serves as the master";
        }
        return isExpected() ? "this data node loads data or catches up" : "memory is short";
    }

    private void end(State next, NodeLog.Level level, String outcome) {
        log.log(level, "JIT warm-up " + outcome);
        state = next;
        run = null;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("server")) {
            lines.add("jit_warm_up", state.name().toLowerCase(Locale.ROOT))
                    .add("jit_warm_up_expected", report.warmUp() != CpuState.WarmUp.NONE);
        }
    }
}
