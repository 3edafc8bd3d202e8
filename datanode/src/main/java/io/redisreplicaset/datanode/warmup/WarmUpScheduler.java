package io.redisreplicaset.datanode.warmup;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Decides when the JIT warm-up starts and stops, according to `jit-warm-up`.
///
/// A replica runs no scripts and serves no writes. Without a warm-up, the JVM would compile that code right after a
/// promotion, while all clients reconnect.
///
/// ```
///   pending <--> running --> done, failed
/// ```
public final class WarmUpScheduler implements EventLoopTask, InfoSource {
    /// With `auto`, a data node must have been an eligible replica for this long. Short-lived processes thus never
    /// pay for a warm-up, and it does not compete with a rolling update.
    static final long AUTO_DELAY_NANOS = TimeUnit.MINUTES.toNanos(5);

    /// A warm-up starts only with this much of the memory budget free, and is cancelled below half of it.
    static final long MIN_FREE_BYTES = 48L << 20;

    /// A cancelled warm-up starts again from the beginning, so the number of starts bounds the total cost.
    static final int MAX_STARTS = 3;

    private static final double AUTO_CORES = 0.25;
    private static final double FORCED_CORES = 1;

    private enum State {
        PENDING,
        RUNNING,
        DONE,
        FAILED
    }

    /// @param freeBytes the unused part of the memory budget
    /// @param suitsJvm see [#suitsThisJvm]
    /// @param starter starts a warm-up that may use the given number of cores
    public record Ports(
            BooleanSupplier isReplica,
            LongSupplier freeBytes,
            BooleanSupplier suitsJvm,
            DoubleFunction<Future<?>> starter) {}

    private final Settings settings;
    private final NodeLog log;
    private final Ports ports;
    private State state = State.PENDING;
    private @Nullable Future<?> run;
    private int starts;
    private long waitingSinceNanos;

    public WarmUpScheduler(Settings settings, NodeLog log, Ports ports, long nowNanos) {
        this.settings = settings;
        this.log = log;
        this.ports = ports;
        this.waitingSinceNanos = nowNanos;
    }

    /// Whether the JVM has the optimizing compiler and more than one CPU. Under a CPU limit of one core or less,
    /// the compiler's bursts would get the main thread throttled.
    public static boolean suitsThisJvm() {
        String highestTier = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("TieredStopAtLevel")
                .getValue();
        return highestTier.equals("4") && Runtime.getRuntime().availableProcessors() > 1;
    }

    @Override
    public void tick(long nowNanos) {
        if (run != null) {
            waitingSinceNanos = nowNanos;
            supervise(run);
        } else if (state != State.PENDING || !isEligible(MIN_FREE_BYTES)) {
            waitingSinceNanos = nowNanos;
        } else if (hasMode("yes")) {
            start(FORCED_CORES);
        } else if (nowNanos - waitingSinceNanos >= AUTO_DELAY_NANOS) {
            // If the JVM is unsuitable, check again after another delay: a pod's CPU limit can change.
            waitingSinceNanos = nowNanos;
            if (ports.suitsJvm().getAsBoolean()) {
                start(AUTO_CORES);
            }
        }
    }

    private boolean hasMode(String mode) {
        return settings.get(Directives.JIT_WARM_UP).equals(mode);
    }

    private boolean isWanted() {
        return hasMode("yes") || (hasMode("auto") && ports.isReplica().getAsBoolean());
    }

    private boolean isEligible(long minFreeBytes) {
        return isWanted() && ports.freeBytes().getAsLong() >= minFreeBytes;
    }

    private void start(double cores) {
        log.notice("JIT warm-up started on scratch data");
        starts++;
        state = State.RUNNING;
        run = ports.starter().apply(cores);
    }

    private void supervise(Future<?> running) {
        if (!isEligible(MIN_FREE_BYTES / 2)) {
            running.cancel(false);
        }
        switch (running.state()) {
            case RUNNING -> {}
            case SUCCESS -> end(State.DONE, "finished");
            case FAILED -> end(State.FAILED, "failed, which does not affect the data: " + running.exceptionNow());
            case CANCELLED -> {
                if (starts < MAX_STARTS) {
                    end(State.PENDING, "cancelled: " + cancellationCause());
                } else {
                    end(State.FAILED, "cancelled: " + cancellationCause() + ". It will not run again until a restart");
                }
            }
        }
    }

    private String cancellationCause() {
        if (isWanted()) {
            return "memory is short";
        }
        return hasMode("no") ? "jit-warm-up is no" : "this data node is a master";
    }

    private void end(State next, String outcome) {
        log.notice("JIT warm-up " + outcome);
        state = next;
        run = null;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("server")) {
            lines.add("jit_warm_up", state.name().toLowerCase(Locale.ROOT));
        }
    }
}
