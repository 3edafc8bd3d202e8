package io.redisreplicaset.datanode.cpu;

import io.redisreplicaset.datanode.linux.CpuClock;
import io.redisreplicaset.datanode.linux.ThreadHold;
import io.redisreplicaset.datanode.linux.ThreadScheduling;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Keeps the JIT compilers within the CPU budget, from a thread of its own.
///
/// The JVM has no control for this. It can exclude a method from compilation for good, but cannot pause a compilation,
/// and a single one can use several periods' quota. So the compilers are stopped with a [ThreadHold].
///
/// A held compiler can delay a safepoint, but only until its hold ends, because the safepoint stops this thread too.
/// It can also own a lock that the main thread wants, which it usually releases in the next gap. At worst the main
/// thread then waits until the compiler's debt is repaid, about as long as throttling would have stopped it.
public final class CompilerPacer {
    /// The longest hold, and so the longest time by which a held compiler can delay a safepoint.
    private static final long MAX_HOLD_NANOS = 4_000_000;

    /// Between two holds, a compiler runs for about this long, in which it releases the locks that it has.
    private static final long GAP_NANOS = 50_000;

    /// The shortest time for which a compiler runs or is held. Shorter steps would cost more wakeups.
    private static final long MIN_STEP_NANOS = 2_000_000;

    /// After this long without a compilation, this thread sleeps on the process's CPU clock, which is coarse.
    private static final long QUIET_NANOS = 20_000_000;

    /// A compiler that uses less than this between two readings has only handled a signal or a timeout.
    private static final long IDLE_USE_NANOS = 100_000;

    /// Bounds the wakeups of a process that does not compile.
    private static final long MIN_QUIET_USE_NANOS = 2_000_000;

    private final Supplier<CpuLimit> limit;
    private final ThreadHold hold;
    private final CpuClock clock = new CpuClock();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("compiler-pacer").unstarted(this::run);

    /// @param limit the limit to keep to; none if the compilers run freely
    public CompilerPacer(Supplier<CpuLimit> limit, ThreadHold hold) {
        this.limit = limit;
        this.hold = hold;
    }

    /// Call it whenever the limit has changed, from one thread.
    public void limitChanged() {
        if (thread.getState() != Thread.State.NEW) {
            LockSupport.unpark(thread);
        } else if (!limit.get().isNone()) {
            thread.start();
        }
    }

    private void run() {
        List<Compiler> compilers = List.of(
                new Compiler(BackgroundWork.QUICK_COMPILER, CompilerThreads.quick()),
                new Compiler(BackgroundWork.OPTIMIZING_COMPILER, CompilerThreads.optimizing()));
        while (true) {
            // Otherwise a compiler would preempt the main thread at the end of each hold.
            compilers.forEach(compiler -> compiler.threads.schedule(ThreadScheduling.BATCH));
            for (CpuLimit present = limit.get(); !present.isNone(); present = limit.get()) {
                step(compilers, present);
            }
            compilers.forEach(compiler -> compiler.threads.schedule(ThreadScheduling.NORMAL));
            while (limit.get().isNone()) {
                LockSupport.park();
            }
        }
    }

    /// Holds the compilers that must pause, and sleeps until that can have changed.
    private void step(List<Compiler> compilers, CpuLimit present) {
        long nowNanos = System.nanoTime();
        long processNanos = clock.processNanos();
        List<Integer> threadIds = new ArrayList<>();
        long sleepNanos = Long.MAX_VALUE;
        long headroomNanos = Long.MAX_VALUE;
        for (Compiler compiler : compilers) {
            long pauseNanos = compiler.pauseNanos(present, nowNanos, processNanos);
            headroomNanos = Math.min(headroomNanos, compiler.pacer.headroomNanos());
            if (pauseNanos > 0) {
                compiler.threads.scanIfDue();
                threadIds.addAll(compiler.threads.ids());
                sleepNanos = Math.min(sleepNanos, Math.min(pauseNanos, MAX_HOLD_NANOS));
            } else if (nowNanos - compiler.lastBusyNanos < QUIET_NANOS) {
                sleepNanos = Math.min(sleepNanos, compiler.pacer.headroomNanos());
            }
        }
        if (sleepNanos == Long.MAX_VALUE) {
            if (!clock.awaitProcessUse(Math.max(MIN_QUIET_USE_NANOS, headroomNanos))) {
                LockSupport.parkNanos(QUIET_NANOS);
            }
            return;
        }
        sleepNanos = Math.max(MIN_STEP_NANOS, sleepNanos);
        if (!threadIds.isEmpty()) {
            hold.hold(threadIds, sleepNanos);
        }
        LockSupport.parkNanos(sleepNanos + GAP_NANOS);
    }

    private final class Compiler {
        final CompilerThreads threads;
        final Pacer pacer;
        long usedNanos;
        long lastBusyNanos = System.nanoTime();
        boolean isHeld;

        Compiler(BackgroundWork work, CompilerThreads threads) {
            this.threads = threads;
            this.pacer = new Pacer(work, new Pacer.Reading(lastBusyNanos, clock.processNanos(), 0));
        }

        long pauseNanos(CpuLimit present, long nowNanos, long processNanos) {
            long before = usedNanos;
            usedNanos = threads.readNanos();
            if (isHeld || usedNanos - before >= IDLE_USE_NANOS) {
                lastBusyNanos = nowNanos;
            }
            long pauseNanos = pacer.pauseNanos(present, new Pacer.Reading(nowNanos, processNanos, usedNanos));
            isHeld = pauseNanos > 0;
            return pauseNanos;
        }
    }
}
