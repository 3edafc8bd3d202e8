package io.redisreplicaset.datanode.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.Optional;

/// Stops threads of this process for a given time, for threads that run no code of ours. One caller at a time.
///
/// A thread is held by a real-time signal whose handler reads from a timerfd, which blocks until the timer expires.
/// So the kernel ends each hold. No thread has to, which matters because the held thread may own a lock, or delay a
/// safepoint, that all others wait for.
///
/// A signal handler cannot be Java code, so the handler is libc's `eventfd_read(int fd, uint64_t *value)`. The kernel
/// calls it with the signal's number and a pointer to its `siginfo_t`. The timerfd therefore gets the signal's number
/// as its file descriptor, and the 8 bytes that are read overwrite the start of the `siginfo_t`, which is never used.
public final class ThreadHold {
    /// Real-time signals that neither libc nor the JDK uses.
    private static final int FIRST_SIGNAL = 40;

    private static final int LAST_SIGNAL = 60;

    /// An expired timer repeats at this interval, which releases each further reader. It costs nothing without one.
    private static final long RELEASE_INTERVAL_NANOS = 10_000;

    // These constants and the layout of `struct sigaction` are the same on x86-64 and ARM, with glibc and musl.
    private static final int CLOCK_MONOTONIC = 1;
    private static final int TFD_CLOEXEC = 0x80000;
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final int SA_SIGINFO = 4;
    private static final int SA_RESTART = 0x10000000;
    private static final int SIGACTION_LONGS = 19;
    private static final int SA_FLAGS_OFFSET = 136;

    private final int signal;
    private final CFunction sendSignal;
    private final CFunction setTimer = new CFunction("timerfd_settime");
    private final MemorySegment itimerspec = Arena.ofAuto().allocate(JAVA_LONG, 4);
    private final long processId = ProcessHandle.current().pid();

    private ThreadHold(int signal, CFunction sendSignal) {
        this.signal = signal;
        this.sendSignal = sendSignal;
    }

    /// Installs the signal handler for the life of the process. Call it before sockets take the low file descriptors.
    ///
    /// @return empty if the system lacks a function, has no free signal and file descriptor, or refuses the signal
    public static Optional<ThreadHold> install() {
        Optional<CFunction> sendSignal = CFunction.find("tgkill");
        Optional<CFunction> handler = CFunction.find("eventfd_read");
        Optional<CFunction> ownId = CFunction.find("gettid");
        if (sendSignal.isEmpty() || handler.isEmpty() || ownId.isEmpty()) {
            return Optional.empty();
        }
        CFunction close = new CFunction("close");
        int timer = new CFunction("timerfd_create")
                .call(CLOCK_MONOTONIC, TFD_CLOEXEC)
                .asInt();
        int signal = new CFunction("fcntl")
                .call(timer, F_DUPFD_CLOEXEC, FIRST_SIGNAL)
                .asInt();
        var _ = close.call(timer);
        ThreadHold hold = new ThreadHold(signal, sendSignal.get());
        // A read from a timer that was never set would block forever.
        if (signal >= FIRST_SIGNAL && signal <= LAST_SIGNAL && hold.expireIn(1) && handle(signal, handler.get())) {
            // The timer has expired, so this trial does not stop the caller.
            return hold.send(ownId.get().call().asInt()) ? Optional.of(hold) : Optional.empty();
        }
        var _ = close.call(signal);
        return Optional.empty();
    }

    /// Sets the signal's handler, unless it has one.
    private static boolean handle(int signal, CFunction handler) {
        CFunction sigaction = new CFunction("sigaction");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment action = arena.allocate(JAVA_LONG, SIGACTION_LONGS);
            if (sigaction.call(signal, 0, action.address()).asInt() != 0 || action.get(JAVA_LONG, 0) != 0) {
                return false;
            }
            action.fill((byte) 0);
            action.set(JAVA_LONG, 0, handler.address());
            action.set(JAVA_INT, SA_FLAGS_OFFSET, SA_SIGINFO | SA_RESTART);
            return sigaction.call(signal, action.address(), 0).asInt() == 0;
        }
    }

    /// Holds the threads until `nanos` from now, and returns at once. Threads that have exited are ignored.
    public void hold(Collection<Integer> threadIds, long nanos) {
        if (expireIn(nanos)) {
            for (int threadId : threadIds) {
                boolean _ = send(threadId);
            }
        }
    }

    private boolean send(int threadId) {
        return sendSignal.call(processId, threadId, signal).asInt() == 0;
    }

    private boolean expireIn(long nanos) {
        CpuClock.putTimespec(itimerspec, 0, RELEASE_INTERVAL_NANOS);
        CpuClock.putTimespec(itimerspec, 1, Math.max(1, nanos)); // 0 would stop the timer
        return setTimer.call(signal, 0, itimerspec.address(), 0).asInt() == 0;
    }
}
