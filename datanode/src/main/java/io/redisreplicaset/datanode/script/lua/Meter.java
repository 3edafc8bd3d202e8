package io.redisreplicaset.datanode.script.lua;

/// Counts what a script works and how much memory it takes, and asks a [Watch] now and then whether it may go on.
public final class Meter {
    /// Steps between two questions: some microseconds of work.
    private static final int STEPS = 4096;

    /// Whoever lets scripts run.
    public interface Watch {
        /// The script works. It is ended where this throws.
        void working();

        /// Bytes that scripts may take before they ask again; fewer than `wanted` where there are not so many.
        long room(long wanted);
    }

    private final Watch watch;
    private int stepsLeft = STEPS;
    private long room;
    private long taken;

    public Meter(Watch watch) {
        this.watch = watch;
    }

    /// One call, one turn of a loop, or as much work.
    ///
    /// @throws LuaError no memory is left
    public void step() {
        steps(1);
    }

    void steps(int count) {
        stepsLeft -= count;
        if (stepsLeft <= 0) {
            stepsLeft = STEPS;
            watch.working();
            // Numbers take memory, too, and nobody counts them.
            room = 0;
            take(1);
        }
    }

    /// Memory is about to be taken. What the script lets go is not counted back: the watch knows what there is.
    ///
    /// @throws LuaError there is not so much
    public void take(long bytes) {
        taken += bytes;
        room -= bytes;
        if (room < 0) {
            room = watch.room(bytes) - bytes;
            if (room < 0) {
                room = 0;
                throw LuaError.outOfMemory();
            }
        }
    }

    /// All memory that was ever taken.
    public long taken() {
        return taken;
    }
}
