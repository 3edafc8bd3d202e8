package io.redisreplicaset.datanode.cpu;

/// Decides how long one kind of [BackgroundWork] pauses. Does no I/O; the caller passes in the clocks' readings.
///
/// Pacers share no state, and so no lock with the main thread. They agree because each sees the CPU time of the whole
/// process.
final class Pacer {
    /// @param processNanos the CPU time of the process
    /// @param workNanos the CPU time of this work
    record Reading(long nowNanos, long processNanos, long workNanos) {}

    private final Allowance process;
    private final Allowance own;
    private Reading last;

    Pacer(BackgroundWork work, Reading first) {
        process = new Allowance(work.ceiling());
        own = new Allowance(work.floor());
        last = first;
    }

    /// Returns the shortest time after which the work may continue; 0 if it may now. Ask again after the pause,
    /// because other threads use CPU time meanwhile.
    long pauseNanos(CpuLimit limit, Reading now) {
        long elapsedNanos = now.nowNanos - last.nowNanos;
        process.update(limit, elapsedNanos, now.processNanos - last.processNanos);
        own.update(limit, elapsedNanos, now.workNanos - last.workNanos);
        last = now;
        return Math.min(process.nanosUntilRepaid(limit), own.nanosUntilRepaid(limit));
    }

    /// The CPU time that the process can use before the work may have to pause.
    long headroomNanos() {
        return Math.max(process.balanceNanos(), own.balanceNanos());
    }
}
