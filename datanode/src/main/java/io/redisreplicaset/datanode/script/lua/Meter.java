package io.redisreplicaset.datanode.script.lua;

/// Accounts for a script's work and memory, and periodically asks a [Watch] whether the script may continue.
public final class Meter {
    /// The server checks whether to kill a script after this many steps, such as calls or loop iterations. They
    /// take a few microseconds.
    private static final int STEPS = 4096;

    /// The server's hook for killing scripts and limiting their memory.
    public interface Watch {
        /// Called periodically while a script runs. Throwing aborts the script.
        void working();

        /// Returns how many bytes the script may allocate before asking again; less than `wanted` if memory is short.
        long allowance(long wanted);
    }

    private final Watch watch;
    private int stepsLeft = STEPS;
    private long allowance;
    private long charged;

    public Meter(Watch watch) {
        this.watch = watch;
    }

    /// Counts one unit of work, such as a call or a loop iteration.
    ///
    /// @throws LuaError if the script is out of memory
    public void step() {
        steps(1);
    }

    void steps(int count) {
        stepsLeft -= count;
        if (stepsLeft <= 0) {
            poll();
        }
    }

    private void poll() {
        stepsLeft = STEPS;
        watch.working();
        // Make the next charge check the real free heap. Lua numbers are allocated without being counted, so they
        // could otherwise fill the heap unnoticed.
        allowance = 0;
        charge(1);
    }

    /// Counts `bytes` against the script's memory limit, before they are allocated. Freed memory is not subtracted.
    /// Instead, when the limit seems reached, the server is asked how much memory is really free.
    ///
    /// @throws LuaError if not enough memory is available
    public void charge(long bytes) {
        charged += bytes;
        allowance -= bytes;
        if (allowance < 0) {
            renewAllowance(bytes);
        }
    }

    private void renewAllowance(long bytes) {
        allowance = watch.allowance(bytes) - bytes;
        if (allowance < 0) {
            allowance = 0;
            throw LuaError.outOfMemory();
        }
    }

    /// The total bytes counted for allocations so far, including memory that has since been freed.
    public long charged() {
        return charged;
    }
}
