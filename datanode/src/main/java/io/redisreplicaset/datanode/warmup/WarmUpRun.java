package io.redisreplicaset.datanode.warmup;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Sends a fixed amount of [WarmUpWorkload] to a [ScratchMaster], in slices with pauses that limit the CPU use.
public final class WarmUpRun {
    /// The optimizing compiler takes up a method after 8,192 calls (see `jvm.options`), or more while it is busy.
    public static final int ROUNDS = 10_000;

    private static final int ROUNDS_PER_SLICE = 50;

    /// Lets the warm-up finish even if the process's real work alone exceeds the CPU target.
    private static final long MAX_PAUSE_NANOS = 1_000_000_000;

    private WarmUpRun() {}

    /// Starts a warm-up on a new thread. Cancelling the result ends it after the current slice.
    ///
    /// @param cores the target for the CPU use of the whole process, which includes the JIT compilers
    public static Future<?> start(Supplier<ScratchMaster> master, int rounds, double cores) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                run(master, rounds, cores, result::isCancelled);
                result.complete(true);
            } catch (IOException | RuntimeException | Error failed) {
                result.completeExceptionally(failed);
            }
        };
        try {
            Thread.ofPlatform().daemon().name("warm-up").start(task);
        } catch (OutOfMemoryError noThread) {
            result.completeExceptionally(noThread);
        }
        return result;
    }

    private static void run(Supplier<ScratchMaster> master, int rounds, double cores, BooleanSupplier isCancelled)
            throws IOException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long startCpuNanos = system.getProcessCpuTime();
        long startNanos = System.nanoTime();
        WarmUpWorkload workload = new WarmUpWorkload();
        try (ScratchMaster node = master.get()) {
            for (int round = 0; round < rounds && !isCancelled.getAsBoolean(); round += ROUNDS_PER_SLICE) {
                workload.run(node, round, round + ROUNDS_PER_SLICE);
                LockSupport.parkNanos(
                        pauseNanos(system.getProcessCpuTime() - startCpuNanos, System.nanoTime() - startNanos, cores));
            }
        }
    }

    /// The pause that brings the average CPU use down to `cores`.
    public static long pauseNanos(long cpuNanos, long elapsedNanos, double cores) {
        return Math.clamp((long) (cpuNanos / cores) - elapsedNanos, 0, MAX_PAUSE_NANOS);
    }
}
