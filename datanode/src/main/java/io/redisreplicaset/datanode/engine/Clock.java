package io.redisreplicaset.datanode.engine;

/// The only door to time.
public interface Clock {
    /// Unix time in milliseconds: for expiry and for what users read. May jump.
    long unixMillis();

    /// The same in microseconds, for TIME.
    default long unixMicros() {
        return unixMillis() * 1000;
    }

    /// The monotonic clock: for everything that waits or measures. Also runs while the process is stopped.
    long nanos();

    /// How long the owner's thread has been ready to run without getting a processor, in all; 0 where the system does
    /// not tell. Costs three system calls.
    default long processorWaitNanos() {
        return 0;
    }
}
