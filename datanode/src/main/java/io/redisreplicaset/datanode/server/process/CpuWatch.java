package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.cpu.CompilerPacer;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.cpu.CpuLimit;
import io.redisreplicaset.datanode.cpu.CpuReport;
import io.redisreplicaset.datanode.cpu.Overload;
import io.redisreplicaset.datanode.cpu.ThrottleHistory;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.state.CpuState;
import io.redisreplicaset.datanode.linux.CpuController;
import io.redisreplicaset.datanode.linux.ThreadHold;
import io.redisreplicaset.datanode.linux.ThreadScheduling;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Reads the cgroup's CPU limit once a second, applies it to the [CpuBudget], and reports the throttling.
public final class CpuWatch implements EventLoopTask {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    /// The JIT warm-up alone can exceed a low limit. Meanwhile, throttling is put down to the load only if the main
    /// thread uses this share of the limit.
    private static final double BUSY_SHARE = 0.5;

    /// @param bandwidth reads the cgroup
    /// @param hold stops the JIT compilers; empty if this system cannot
    /// @param mainThread changes how the kernel schedules the main thread
    /// @param mainThreadNanos the CPU time of the main thread
    /// @param isServing false while the data node starts, loads data or catches up. No client then waits for it, so
    ///     it may use all its quota
    public record Ports(
            Supplier<Optional<CpuController.Bandwidth>> bandwidth,
            Optional<ThreadHold> hold,
            Consumer<ThreadScheduling> mainThread,
            LongSupplier mainThreadNanos,
            BooleanSupplier isServing) {}

    private final Environment env;
    private final CpuBudget budget;
    private final CpuState state;
    private final Ports ports;
    private final Optional<CompilerPacer> compilerPacer;
    private final ThrottleHistory history = new ThrottleHistory();
    private Overload overload = new Overload();
    private volatile CpuLimit compilerLimit = CpuLimit.NONE;
    private Optional<CpuController.Bandwidth> last = Optional.empty();
    private long lastMainThreadNanos;
    private long nextReadNanos;

    public CpuWatch(Environment env, CpuBudget budget, CpuState state, Ports ports) {
        this.env = env;
        this.budget = budget;
        this.state = state;
        this.ports = ports;
        this.compilerPacer = ports.hold().map(hold -> new CompilerPacer(() -> compilerLimit, hold));
        this.nextReadNanos = env.clock().nanos();
    }

    @Override
    public void tick(long nowNanos) {
        if (nowNanos - nextReadNanos >= 0) {
            nextReadNanos = Math.max(nextReadNanos + INTERVAL_NANOS, nowNanos);
            read();
        }
        apply();
    }

    private void read() {
        Optional<CpuController.Bandwidth> now = ports.bandwidth().get();
        CpuLimit limit = now.map(present -> new CpuLimit(present.quotaNanos(), present.periodNanos()))
                .orElse(CpuLimit.NONE);
        long mainThreadNanos = limit.isNone() ? 0 : ports.mainThreadNanos().getAsLong();
        long periods = 0;
        long nanos = 0;
        if (!limit.equals(state.report().limit())) {
            history.clear();
            overload = new Overload();
            log(limit);
        } else if (now.isPresent() && last.isPresent()) {
            periods = Math.max(0, now.get().throttledPeriods() - last.get().throttledPeriods());
            nanos = Math.max(0, now.get().throttledNanos() - last.get().throttledNanos());
            boolean isServing = ports.isServing().getAsBoolean();
            boolean isBusy = mainThreadNanos - lastMainThreadNanos >= BUSY_SHARE * limit.cores() * INTERVAL_NANOS;
            history.addSecond(isServing && periods > 0 && (isBusy || state.warmUp() == CpuState.WarmUp.NONE));
            overload.addSecond(isServing ? (double) periods * limit.periodNanos() / INTERVAL_NANOS : 0);
        }
        last = now;
        lastMainThreadNanos = mainThreadNanos;
        CpuReport before = state.report();
        state.report(new CpuReport(
                limit, before.throttledPeriods() + periods, before.throttledNanos() + nanos, history.isLimitTooLow()));
    }

    private void log(CpuLimit limit) {
        if (limit.isNone()) {
            env.log().notice("The CPU limit was removed");
        } else if (compilerPacer.isPresent()) {
            env.log().notice("The CPU limit is " + limit.millicores() + "m");
        } else {
            env.log()
                    .warning("The CPU limit is " + limit.millicores()
                            + "m, but the JIT compilers can't be paced on this system, so they can cause throttling");
        }
    }

    boolean pacesCompilers() {
        return env.settings().isOn(Directives.JIT_PACING) && !overload.suspendsPacing();
    }

    private void apply() {
        boolean hasBudget =
                env.settings().isOn(Directives.CPU_BUDGET) && ports.isServing().getAsBoolean();
        CpuLimit limit = hasBudget ? state.report().limit() : CpuLimit.NONE;
        if (limit.isNone() != budget.limit().isNone()) {
            ports.mainThread().accept(limit.isNone() ? ThreadScheduling.NORMAL : ThreadScheduling.PROMPT);
        }
        budget.limit(limit);
        CpuLimit wanted = pacesCompilers() ? budget.limit() : CpuLimit.NONE;
        if (!wanted.equals(compilerLimit)) {
            compilerLimit = wanted;
            compilerPacer.ifPresent(CompilerPacer::limitChanged);
        }
    }
}
