package io.redisreplicaset.datanode.warmup;

import com.sun.management.OperatingSystemMXBean;
import io.redisreplicaset.datanode.cpu.BackgroundWork;
import io.redisreplicaset.datanode.cpu.CompilerThreads;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Sends a fixed amount of [WarmUpWorkload] to a [ScratchMaster], within the CPU budget, and waits for the compilers.
public final class WarmUpRun implements WarmUp {
    /// The optimizing compiler takes up a method after 8,192 calls (see `jvm.options`). A round has about five
    /// event-loop iterations.
    public static final int ROUNDS = 6000;

    /// The first 1/3 of the rounds sends no jobs, and so compiles only the code that every request runs.
    private static final int PRIMING_SHARE_DIVISOR = 3;

    private static final int ROUNDS_PER_SLICE = 100;
    private static final int ROUNDS_PER_SNAPSHOT = 4 * ROUNDS_PER_SLICE;

    /// Lets the warm-up finish even if the process's real work alone exceeds the CPU target.
    private static final long MAX_PAUSE_NANOS = 1_000_000_000;

    private static final long TRICKLE_PAUSE_NANOS = 20_000_000;
    private static final int ROUNDS_PER_POLL = 24;

    /// The compiler counts as idle if it uses less than this during a poll, which is a quarter of its floor at 100m.
    private static final long IDLE_COMPILER_NANOS = 1_200_000;

    /// Real traffic can keep a compiler busy for much longer than the warm-up's own methods do.
    private static final int MAX_COMPILER_POLLS = 60;

    private final Supplier<? extends ScratchMaster> master;
    private final int rounds;
    private final CpuBudget budget;
    private volatile boolean isPrimed;

    /// Guarded by `this`, so that a resumed run waits until the cancelled one has freed its memory.
    private int roundsDone;

    public WarmUpRun(Supplier<? extends ScratchMaster> master, int rounds, CpuBudget budget) {
        this.master = master;
        this.rounds = rounds;
        this.budget = budget;
    }

    /// Runs on a new thread. Cancelling the result ends it after the current round.
    @Override
    public Future<?> start(double cores) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                run(cores, result::isCancelled);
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

    @Override
    public boolean isPrimed() {
        return isPrimed;
    }

    private synchronized void run(double cores, BooleanSupplier isCancelled) throws IOException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long startCpuNanos = system.getProcessCpuTime();
        long startNanos = System.nanoTime();
        WarmUpWorkload workload = new WarmUpWorkload();
        Pauses pauses = new Pauses(budget, isCancelled);
        pauses.keepToBudget();
        try (ScratchMaster node = master.get()) {
            WarmUpWorkload.prepare(node);
            while (roundsDone < rounds) {
                if (roundsDone % ROUNDS_PER_SNAPSHOT == ROUNDS_PER_SLICE) {
                    node.beginSnapshot();
                }
                workload.run(node, roundsDone, roundsDone + ROUNDS_PER_SLICE, isPrimed, pauses::keepToBudget);
                roundsDone += ROUNDS_PER_SLICE;
                if (!isPrimed && roundsDone >= rounds / PRIMING_SHARE_DIVISOR) {
                    awaitCompiler(workload, node, pauses);
                    isPrimed = true;
                }
                long cpuNanos = system.getProcessCpuTime() - startCpuNanos;
                pauses.pause(pauseNanos(cpuNanos, System.nanoTime() - startNanos, cores));
            }
            awaitCompiler(workload, node, pauses);
        }
    }

    /// Waits until the optimizing compiler is idle. A trickle of requests continues, because the JVM drops a method
    /// from the compiler's queue once it has not run for 50 ms.
    private void awaitCompiler(WarmUpWorkload workload, ScratchMaster node, Pauses pauses) throws IOException {
        CompilerThreads compiler = CompilerThreads.optimizing();
        for (int poll = 0; poll < MAX_COMPILER_POLLS; poll++) {
            long before = compiler.readNanos();
            workload.run(node, 0, ROUNDS_PER_POLL, isPrimed, () -> {
                pauses.pause(TRICKLE_PAUSE_NANOS);
                pauses.keepToBudget();
            });
            if (compiler.readNanos() - before < IDLE_COMPILER_NANOS) {
                return;
            }
        }
    }

    /// The pause that brings the average CPU use down to `cores`.
    public static long pauseNanos(long cpuNanos, long elapsedNanos, double cores) {
        return Math.clamp((long) (cpuNanos / cores) - elapsedNanos, 0, MAX_PAUSE_NANOS);
    }

    /// Counts all time but the pauses as work, because the client's thread and the scratch master's take turns.
    private static final class Pauses {
        private final CpuBudget.Share share;
        private final BooleanSupplier isCancelled;
        private long pausedNanos;

        Pauses(CpuBudget budget, BooleanSupplier isCancelled) {
            this.isCancelled = isCancelled;
            share = budget.shareOf(BackgroundWork.WARM_UP, () -> System.nanoTime() - pausedNanos);
        }

        /// @throws CancellationException the run was cancelled
        void keepToBudget() {
            while (!isCancelled.getAsBoolean()) {
                long nanos = share.pauseNanos();
                if (nanos == 0) {
                    return;
                }
                pause(nanos);
            }
            throw new CancellationException();
        }

        void pause(long nanos) {
            long startNanos = System.nanoTime();
            LockSupport.parkNanos(nanos);
            pausedNanos += System.nanoTime() - startNanos;
        }
    }
}
