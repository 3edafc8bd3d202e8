package io.redisreplicaset.datanode.cpu;

import io.redisreplicaset.datanode.linux.CpuClock;
import io.redisreplicaset.datanode.linux.ProcSelf;
import io.redisreplicaset.datanode.linux.ThreadScheduling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The threads of one of the JVM's JIT compilers, and their CPU time. It finds none outside Linux. One thread only.
public final class CompilerThreads {
    /// On a large machine the JVM adds and removes compiler threads as needed.
    private static final long SCAN_INTERVAL_NANOS = 10_000_000_000L;

    private final String namePrefix;
    private final CpuClock clock = new CpuClock();
    private final Map<Integer, Long> nanosByThread = new HashMap<>();
    private long totalNanos;
    private long nextScanNanos = System.nanoTime();

    private CompilerThreads(String namePrefix) {
        this.namePrefix = namePrefix;
    }

    public static CompilerThreads quick() {
        return new CompilerThreads("C1 Compiler");
    }

    public static CompilerThreads optimizing() {
        return new CompilerThreads("C2 Compiler");
    }

    /// Returns the CPU time that the threads have used since the first call.
    public long readNanos() {
        if (nanosByThread.isEmpty()) {
            scanIfDue();
        }
        for (Map.Entry<Integer, Long> thread : nanosByThread.entrySet()) {
            long nanos = clock.threadNanos(thread.getKey());
            totalNanos += Math.max(0, nanos - thread.setValue(nanos));
        }
        return totalNanos;
    }

    /// Applies to the present threads. The JVM starts further ones from these, which inherit the policy.
    void schedule(ThreadScheduling scheduling) {
        scanIfDue();
        ids().forEach(scheduling::applyTo);
    }

    /// The kernel's IDs of the threads.
    Set<Integer> ids() {
        return nanosByThread.keySet();
    }

    /// Looks for threads that the JVM has added or removed, unless it did so recently.
    void scanIfDue() {
        if (System.nanoTime() - nextScanNanos < 0) {
            return;
        }
        nextScanNanos = System.nanoTime() + SCAN_INTERVAL_NANOS;
        List<Integer> found = ProcSelf.threadsNamed(name -> name.startsWith(namePrefix));
        nanosByThread.keySet().retainAll(found);
        found.forEach(threadId -> nanosByThread.computeIfAbsent(threadId, clock::threadNanos));
    }
}
