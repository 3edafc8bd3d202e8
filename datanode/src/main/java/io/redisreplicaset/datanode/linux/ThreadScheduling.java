package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// How soon the kernel runs a thread that wakes up on a busy CPU. No choice changes the thread's share of the CPU, so
/// none can starve it, and none needs a privilege.
public enum ThreadScheduling {
    NORMAL(Abi.SCHED_OTHER, 0),

    /// The shortest time slice, with which a thread preempts others instead of waiting for milliseconds until theirs
    /// ends. Linux before 6.12 treats it as `NORMAL`.
    PROMPT(Abi.SCHED_OTHER, 100_000),

    /// The thread never preempts another one when it wakes up.
    BATCH(Abi.SCHED_BATCH, 0);

    public static final int CURRENT_THREAD = 0;

    /// `struct sched_attr` and its system calls, for which glibc has no functions before 2.41.
    private static final class Abi {
        static final int SCHED_OTHER = 0;
        static final int SCHED_BATCH = 3;
        static final long RESET_ON_FORK = 1;
        static final int SIZE = 48;
        static final int POLICY_OFFSET = 4;
        static final int FLAGS_OFFSET = 8;
        static final int NICE_OFFSET = 16;
        static final int SLICE_OFFSET = 24;
        static final CFunction SYSCALL = new CFunction("syscall");
        static final int SCHED_SETATTR = switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
            case "Linux amd64" -> 314;
            case "Linux aarch64" -> 274;
            default -> -1;
        };
        static final int SCHED_GETATTR = SCHED_SETATTR + 1;
    }

    private final int policy;
    private final long sliceNanos;

    ThreadScheduling(int policy, long sliceNanos) {
        this.policy = policy;
        this.sliceNanos = sliceNanos;
    }

    /// Keeps the thread's nice value. Threads that it starts do not inherit the time slice.
    ///
    /// Does nothing if the system refuses, or an administrator has chosen another policy or a negative nice value.
    public void applyTo(int threadId) {
        if (Abi.SCHED_SETATTR < 0) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(Abi.SIZE, Long.BYTES);
            CFunction.Result read = Abi.SYSCALL.call(Abi.SCHED_GETATTR, threadId, attributes.address(), Abi.SIZE);
            int present = attributes.get(JAVA_INT, Abi.POLICY_OFFSET);
            boolean isOrdinary = present == Abi.SCHED_OTHER || present == Abi.SCHED_BATCH;
            if (read.asInt() != 0 || !isOrdinary || attributes.get(JAVA_INT, Abi.NICE_OFFSET) < 0) {
                return;
            }
            attributes.set(JAVA_INT, Abi.POLICY_OFFSET, policy);
            attributes.set(JAVA_LONG, Abi.FLAGS_OFFSET, Abi.RESET_ON_FORK);
            attributes.set(JAVA_LONG, Abi.SLICE_OFFSET, sliceNanos);
            var _ = Abi.SYSCALL.call(Abi.SCHED_SETATTR, threadId, attributes.address(), 0);
        }
    }
}
