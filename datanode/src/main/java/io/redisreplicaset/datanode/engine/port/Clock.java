package io.redisreplicaset.datanode.engine.port;

/// The engine's only source of time.
public interface Clock {
    /// Unix time in milliseconds, for TTLs and displayed timestamps. May jump.
    long unixMillis();

    /// Unix time in microseconds, for TIME.
    default long unixMicros() {
        return unixMillis() * 1000;
    }

    /// Monotonic time, for timeouts and durations. It advances while the process is suspended.
    long nanos();

    /// The total time that the main thread has been runnable but waiting for a CPU; 0 if the OS does not report it.
    /// Costs three system calls.
    default long processorWaitNanos() {
        return 0;
    }
}
